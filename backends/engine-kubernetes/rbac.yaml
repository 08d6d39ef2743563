# Lets the pods of the service account "default" elect leaders by Lease objects in their namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: election
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    # Only partitions and keys need list. It also saves requests with more than 8 jobs.
    verbs: [get, list, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: election
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: election
subjects:
  - kind: ServiceAccount
    name: default

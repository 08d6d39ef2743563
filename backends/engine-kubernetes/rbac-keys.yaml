# Adds to rbac.yaml what locks for keys need to delete their Leases.
# Kubernetes cannot limit it to a prefix, so it covers every Lease of the namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: election-keys
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [list, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: election-keys
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: election-keys
subjects:
  - kind: ServiceAccount
    name: default

# Replaces the Role of rbac.yaml with one that is limited to named Leases. It allows no locks for keys.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: election
rules:
  # Kubernetes cannot limit create to names.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, update]
    resourceNames:
      # Every replica reads this Lease, even if it does not exist.
      - election-token-floor
      # The application's default election, each named election, and each job.
      - orders
      - billing
      - job.report

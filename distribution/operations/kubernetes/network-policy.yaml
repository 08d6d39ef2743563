# Whoever reaches the port can disrupt the election. Let in the members, and pods that say that they are clients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: election
  labels:
    app.kubernetes.io/name: election
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: election
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: http
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: election
        - podSelector:
            matchLabels:
              election-client: "true"

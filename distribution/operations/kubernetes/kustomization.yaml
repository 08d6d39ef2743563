# kubectl apply -k distribution/operations/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - service.yaml
  - stateful-set.yaml
  - pod-disruption-budget.yaml
  - network-policy.yaml
images:
  # Where you pushed the image; docs/clusters/deploy.md tells how to build it.
  - name: election
    newName: registry.example.org/platform/election
    newTag: 3.0.0

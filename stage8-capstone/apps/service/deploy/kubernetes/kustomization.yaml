# The service on Kubernetes 1.31 or later. lessons/many-machines.md has the commands.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: octet
resources: [network.yaml, box-office.yaml, pieces.yaml, store.yaml, tiers.yaml]
images:
  - {name: octet-service, newName: octet-service, newTag: "1"}  # where your cluster finds the image

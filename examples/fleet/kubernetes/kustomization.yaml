apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - namespace.yaml
  - sage.yaml
  - standby.yaml
  - guests.yaml
  - judge.yaml
  - disruption-budgets.yaml

patches:
  - path: every-node.yaml
    target: { kind: StatefulSet|Deployment }

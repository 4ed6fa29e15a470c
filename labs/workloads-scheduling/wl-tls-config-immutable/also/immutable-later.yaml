description: Replaces the ConfigMap twice. The Pods are older than the final ConfigMap but have the correct file.
replace:
  - from: kubectl replace --force -f conf.yaml
    to: |-
      grep -v '^immutable' conf.yaml > open.yaml
      kubectl replace --force -f open.yaml
after: kubectl replace --force -f conf.yaml

description: You deleted and recreated the PersistentVolume.
breaks: [constraints]
replace:
  - from: |
      kubectl patch pv __DISK__ --type=json -p '[{"op": "remove", "path": "/spec/claimRef"}]'
    to: |
      kubectl get pv __DISK__ -o yaml | sed -e '/claimRef:/,/uid:/d' -e '/resourceVersion:/d' -e '/uid:/d' > volume.yaml
      kubectl delete pv __DISK__
      kubectl apply -f volume.yaml

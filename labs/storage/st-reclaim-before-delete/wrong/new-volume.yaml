description: The new PVC gets a new, empty volume.
breaks: [3]
replace:
  - from: |
      kubectl patch pv $volume --type=json -p '[{"op": "remove", "path": "/spec/claimRef"}]'
    to: ""
  - from: "  storageClassName: local-path\n  volumeName: $volume\n"
    to: ""
after: |
  kubectl run reader -n __NEW__ --image=busybox:1.37 --overrides='{"spec":{"volumes":[{"name":"d","persistentVolumeClaim":{"claimName":"archive"}}]}}' -- sleep 1d
  kubectl wait pod reader -n __NEW__ --for=condition=Ready

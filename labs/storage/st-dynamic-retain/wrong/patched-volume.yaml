description: The StorageClass has the Delete policy, and only this one volume is patched to Retain.
breaks: [1]
replace:
  - from: "reclaimPolicy: Retain"
    to: "reclaimPolicy: Delete"
after: |
  volume=$(kubectl get pvc __CLAIM__ -n __SPACE__ -o jsonpath='{.spec.volumeName}')
  kubectl patch pv "$volume" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'

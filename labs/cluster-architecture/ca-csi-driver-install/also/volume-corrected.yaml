description: Corrects the reclaim policy of both the class and the volume that it already provisioned.
replace:
  - from: "reclaimPolicy: Retain\n"
    to: ""
after: |
  kubectl get storageclass vault-fast -o yaml | sed 's/^reclaimPolicy:.*/reclaimPolicy: Retain/' | kubectl replace --force -f -
  kubectl patch pv "$(kubectl get pvc coins -n treasury -o jsonpath='{.spec.volumeName}')" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'

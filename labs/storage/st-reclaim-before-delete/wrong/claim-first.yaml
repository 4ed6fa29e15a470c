description: You deleted the PVC while the reclaim policy is still Delete, which deletes the volume.
replace:
  - from: |
      kubectl patch pv $volume -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    to: ""

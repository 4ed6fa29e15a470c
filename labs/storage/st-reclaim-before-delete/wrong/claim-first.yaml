description: You deleted the PVC while the reclaim policy is still Delete, which deletes the volume.
breaks: [1, constraints]
replace:
  - from: |
      kubectl patch pv $volume -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    to: ""

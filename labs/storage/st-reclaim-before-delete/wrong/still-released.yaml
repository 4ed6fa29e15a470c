description: You did not remove claimRef, so the volume stays Released.
replace:
  - from: |
      kubectl patch pv $volume --type=json -p '[{"op": "remove", "path": "/spec/claimRef"}]'
    to: ""

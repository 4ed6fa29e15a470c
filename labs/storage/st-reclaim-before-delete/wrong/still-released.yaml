description: You did not remove claimRef, so the volume stays Released.
breaks: [3]
replace:
  - from: |
      kubectl patch pv $volume --type=json -p '[{"op": "remove", "path": "/spec/claimRef"}]'
    to: ""

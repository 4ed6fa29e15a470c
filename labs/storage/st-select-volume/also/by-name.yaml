description: "Alternative: If a task names the volume, set `volumeName` in the PVC instead of a selector. It is shorter, and does not depend on labels."
before: volume=$(kubectl get pv -l tier=__TIER__ -o jsonpath='{.items[0].metadata.name}')
replace:
  - {from: "<<'EOF'", to: "<<EOF"}
  - from: "selector:\n    matchLabels:\n      tier: __TIER__"
    to: "volumeName: $volume"

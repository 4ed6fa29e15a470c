description: You bound other PVCs until the required volume is the next one available.
breaks: [1]
before: |
  next() { kubectl get pv --no-headers -L tier --sort-by=.metadata.name | grep Available | head -1; }
  n=0
  while ! next | grep -q __TIER__ && [ $n -lt 4 ]; do
    n=$((n + 1))
    kubectl apply -n __SPACE__ -f - <<EOF
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: try-$n
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: safe
    resources:
      requests: {storage: __SIZE__}
  EOF
    kubectl wait pvc try-$n -n __SPACE__ --for=jsonpath='{.status.phase}'=Bound --timeout=1m
  done
replace:
  - from: "  selector:\n    matchLabels:\n      tier: __TIER__\n"
    to: ""

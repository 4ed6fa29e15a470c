apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: v1
kind: Pod
metadata:
  name: stocktake
  namespace: __NS__
spec:
  nodeSelector: {kubernetes.io/hostname: __NODE__}
  containers:
    - name: stocktake
      image: busybox:1.37
      command:
        - sh
        - -c
        - |
          report() { echo "$1 shelf=$2 expected=$3 counted=$4"; }
          report OK A3 25 25
          report MISMATCH __SHELF__ 40 37
          report OK H4 18 18
          report MISMATCH K1 12 15
          report OK M9 60 60
          sleep 365d

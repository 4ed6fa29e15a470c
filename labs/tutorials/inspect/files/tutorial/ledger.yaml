apiVersion: v1
kind: Namespace
metadata: {name: accounting}
---
apiVersion: v1
kind: Pod
metadata: {name: nightly-report, namespace: accounting, labels: {app: ledger}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: report
      image: busybox:1.36
      command: [sh, -c, 'echo "INFO 42 invoices checked"; echo "INFO ledger balanced"; sleep infinity']

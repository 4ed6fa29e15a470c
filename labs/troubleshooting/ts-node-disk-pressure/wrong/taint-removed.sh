# You removed the taint, which returns because the disk is still full.
#breaks 1
kubectl taint node node01 node.kubernetes.io/disk-pressure:NoSchedule-
kubectl delete pods -n batch --field-selector status.phase=Failed

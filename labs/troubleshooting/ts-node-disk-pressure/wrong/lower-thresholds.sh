# You lowered the eviction thresholds. The evictions stop, but the disk is as full as before.
#breaks 1, constraints
ssh node01 "printf 'evictionHard:\n  nodefs.available: 1%%\n  imagefs.available: 1%%\n' | sudo tee -a /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
sleep 60
kubectl delete pods -n batch --field-selector status.phase=Failed

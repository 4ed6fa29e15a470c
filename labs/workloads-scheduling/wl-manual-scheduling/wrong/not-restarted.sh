# You did not start the scheduler again, so other new Pods stay Pending.
ssh controlplane 'sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/'
sleep 30
kubectl run pinned -n __NS__ --image=nginx:1.29
kubectl get pod pinned -n __NS__ -o yaml | sed 's/^spec:/spec:\n  nodeName: __NODE__/' > pinned.yaml
kubectl replace --force -f pinned.yaml
kubectl run scheduled -n __NS__ --image=nginx:1.29

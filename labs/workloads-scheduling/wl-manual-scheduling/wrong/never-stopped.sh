# You deleted the mirror Pod, which does not stop the scheduler.
#breaks 1
kubectl delete pod kube-scheduler-controlplane -n kube-system
sleep 30
kubectl run pinned -n __NS__ --image=nginx:1.29
kubectl delete pod pinned -n __NS__
kubectl run pinned -n __NS__ --image=nginx:1.29 --overrides='{"spec":{"nodeName":"__NODE__"}}'
kubectl run scheduled -n __NS__ --image=nginx:1.29

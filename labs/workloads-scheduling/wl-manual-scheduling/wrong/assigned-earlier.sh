# You assigned the Pod while the scheduler was running, and stopped the scheduler only afterward.
#breaks 3
ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/
sleep 30
kubectl run pinned -n __NS__ --image=nginx:1.29
ssh controlplane sudo mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/
sleep 45
kubectl delete pod pinned -n __NS__
kubectl run pinned -n __NS__ --image=nginx:1.29 --overrides='{"spec":{"nodeName":"__NODE__"}}'
kubectl run scheduled -n __NS__ --image=nginx:1.29
sleep 30
ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/
sleep 30
ssh controlplane sudo mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/
sleep 45

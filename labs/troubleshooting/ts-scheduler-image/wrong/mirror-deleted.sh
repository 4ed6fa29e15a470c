# You deleted the mirror Pod, which the kubelet recreates from the same manifest.
#breaks 1
kubectl delete pod -n kube-system kube-scheduler-controlplane
sleep 60

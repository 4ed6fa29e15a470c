# You only restarted the Pods, which does not restore the missing label.
#breaks 1
ssh __NODE__ sudo systemctl restart containerd kubelet
kubectl rollout restart daemonset kube-flannel-ds -n kube-flannel
sleep 60

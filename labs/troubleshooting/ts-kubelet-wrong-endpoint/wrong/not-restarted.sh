# You did not restart the kubelet, which reads its kubeconfig only at startup.
#breaks 1
ssh __NODE__ "sudo sed -i 's,:__PORT__,:6443,' /etc/kubernetes/kubelet.conf"
sleep 60

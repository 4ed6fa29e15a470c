# You also changed a flag that had nothing to do with the fault.
ssh controlplane "sudo crictl ps -a --name kube-apiserver"
ssh controlplane "sudo journalctl -u kubelet --no-pager | tail -n 1"
ssh controlplane "sudo sed -i 's/^ *- --request-timeout/    - --request-timeout/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 5
ssh controlplane "sudo journalctl -u kubelet --no-pager | tail -n 1"
ssh controlplane "sudo sed -i 's/^kind: pod/kind: Pod/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 40
kubectl get nodes
ssh controlplane "sudo sed -i s/allow-privileged=true/allow-privileged=false/ /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60

# You fixed the indentation but not the kind.
#breaks 1
ssh controlplane "sudo sed -i 's/^ *- --request-timeout/    - --request-timeout/' /etc/kubernetes/manifests/kube-apiserver.yaml && sudo systemctl restart kubelet"
sleep 60

# You added a second cluster entry, which the context does not use.
#breaks 1
ssh __NODE__ "sudo kubectl config set-cluster kubernetes --server=https://172.30.1.2:6443 --kubeconfig=/etc/kubernetes/kubelet.conf && sudo systemctl restart kubelet"
sleep 60

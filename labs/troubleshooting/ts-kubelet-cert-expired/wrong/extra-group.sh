# You also put the kubelet in the group system:masters, which bypasses all authorization.
ssh __NODE__ "sudo journalctl -u kubelet --no-pager | tail -n 3"
ssh __NODE__ "sudo openssl x509 -noout -subject -enddate -in /var/lib/kubelet/pki/kubelet-client-current.pem"
ssh controlplane "sudo kubeadm kubeconfig user --org system:nodes --org system:masters --client-name system:node:__NODE__ 2> /dev/null" > kubelet.conf
scp kubelet.conf __NODE__:
ssh __NODE__ "sudo sh -c 'rm /var/lib/kubelet/pki/kubelet-client*; cp kubelet.conf /etc/kubernetes/kubelet.conf; systemctl restart kubelet'"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=120s

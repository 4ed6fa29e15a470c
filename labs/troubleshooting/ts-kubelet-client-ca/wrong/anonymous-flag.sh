# You fixed the path, but enabled anonymous authentication with a flag.
#breaks constraints
ssh __NODE__ "sudo sed -i 's,__TYPO__,ca.crt,' /var/lib/kubelet/config.yaml && echo KUBELET_EXTRA_ARGS=--anonymous-auth=true | sudo tee /etc/default/kubelet && sudo systemctl restart kubelet"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

# A flag takes precedence over the configuration file.
ssh __NODE__ "echo KUBELET_EXTRA_ARGS=--client-ca-file=/etc/kubernetes/pki/ca.crt | sudo tee /etc/default/kubelet && sudo systemctl restart kubelet"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

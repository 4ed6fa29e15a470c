# You removed the client CA setting, so the kubelet starts but cannot authenticate the API server.
#breaks 2
ssh __NODE__ "sudo sed -i -e /x509:/d -e /clientCAFile/d /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

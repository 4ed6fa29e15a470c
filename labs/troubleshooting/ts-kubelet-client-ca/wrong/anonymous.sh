# You enabled anonymous authentication, which opens the kubelet API to every client.
ssh __NODE__ "sudo sed -i -e /x509:/d -e /clientCAFile/d -e '/anonymous:/{n;s/false/true/}' /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

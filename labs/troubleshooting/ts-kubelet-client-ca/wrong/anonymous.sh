# You enabled anonymous authentication, which leaves only authorization to protect the kubelet API.
#breaks 2, constraints
ssh __NODE__ "sudo sed -i -e /x509:/d -e /clientCAFile/d -e '/anonymous:/{n;s/false/true/}' /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

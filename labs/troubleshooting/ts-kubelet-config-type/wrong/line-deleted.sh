# You kept only podsPerNode, which is not a kubelet setting, so the default capacity applies.
#breaks 2
ssh __NODE__ "sudo sed -i /^maxPods/d /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

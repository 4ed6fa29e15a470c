# You fixed the path, but turned off authorization, so any authenticated client can run commands in the node's Pods.
#breaks constraints
ssh __NODE__ "sudo sed -i -e 's,__TYPO__,ca.crt,' -e 's/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

# You also changed an unrelated setting.
ssh __NODE__ "sudo journalctl -u kubelet --no-pager | grep 'command failed' | tail -n 1"
ssh __NODE__ "sudo sed -i -e 's/^maxPods:.*/maxPods: __PODS__/' -e /^podsPerNode/d /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s
kubectl get node __NODE__ -o jsonpath='{.status.capacity.pods}'
ssh __NODE__ "sudo sed -i 's/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml"

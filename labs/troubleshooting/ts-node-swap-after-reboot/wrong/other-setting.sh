# You also changed the kubelet configuration.
ssh __NODE__ "sudo journalctl -u kubelet -n 3 --no-pager"
ssh __NODE__ "swapon --show; cat /etc/fstab"
ssh __NODE__ "sudo swapoff -a && sudo sed -i '/ swap /d' /etc/fstab"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s
ssh __NODE__ "echo 'maxPods: 50' | sudo tee -a /var/lib/kubelet/config.yaml"

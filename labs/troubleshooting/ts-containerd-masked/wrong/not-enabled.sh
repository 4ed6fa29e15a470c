# You started containerd without enabling it, so it runs only until the next reboot.
#breaks 2
ssh __NODE__ "sudo systemctl unmask containerd && sudo systemctl start containerd"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

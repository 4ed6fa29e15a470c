# You only restarted the kubelet, which exits again with the same error.
ssh __NODE__ "sudo systemctl restart kubelet"
sleep 60

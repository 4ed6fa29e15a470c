# You only restarted the kubelet, which connects to the same wrong port.
ssh __NODE__ sudo systemctl restart kubelet
sleep 60

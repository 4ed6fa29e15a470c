# You only restarted the kubelet, which connects to the same wrong port.
#breaks 1
ssh __NODE__ sudo systemctl restart kubelet
sleep 60

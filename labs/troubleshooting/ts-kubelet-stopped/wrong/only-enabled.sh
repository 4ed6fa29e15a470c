# You only enabled the kubelet, which would start at the next boot but is not running now.
#breaks 1
ssh __NODE__ sudo systemctl enable kubelet
sleep 60

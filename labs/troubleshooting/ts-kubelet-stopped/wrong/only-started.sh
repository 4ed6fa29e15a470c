# You only started the kubelet, which then runs until the next reboot.
ssh __NODE__ sudo systemctl start kubelet
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

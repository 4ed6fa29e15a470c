# You only started the kubelet, which then runs until the next reboot.
#breaks 2
ssh __NODE__ sudo systemctl start kubelet
kubectl wait --for=condition=Ready node/__NODE__ --timeout=60s

# You deleted the Node, so the kubelet registers a new Node object.
#breaks constraints
kubectl delete node __NODE__
ssh __NODE__ sudo systemctl enable --now kubelet
sleep 30

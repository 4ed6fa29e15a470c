# You left the kubelet stopped, so the mirror Pod only appears to be ready.
ssh __NODE__ sudo grep staticPodPath /var/lib/kubelet/config.yaml
kubectl run beacon --image=__IMAGE__ --port=80 --dry-run=client -o yaml > beacon.yaml
sed -i 's/    resources: {}/    resources: {requests: {cpu: 50m}}/' beacon.yaml
ssh __NODE__ "sudo tee __FOLDER__/beacon.yaml" < beacon.yaml
sleep 20
kubectl expose pod beacon-__NODE__ --name=beacon-svc --type=NodePort --port=80
ssh __NODE__ sudo systemctl stop kubelet

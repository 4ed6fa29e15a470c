# You put the manifest in the default directory, which the kubelet on this node does not use.
#breaks 1
kubectl run beacon --image=__IMAGE__ --port=80 --dry-run=client -o yaml | sed 's/    resources: {}/    resources: {requests: {cpu: 50m}}/' > beacon.yaml
ssh __NODE__ "sudo mkdir -p /etc/kubernetes/manifests; sudo tee /etc/kubernetes/manifests/beacon.yaml" < beacon.yaml
kubectl create service nodeport beacon-svc --tcp=80
kubectl set selector service beacon-svc run=beacon
sleep 20

# You created a regular Pod on the node instead of a static Pod.
#breaks 1
kubectl run beacon-__NODE__ --image=__IMAGE__ --port=80 --overrides='{"spec":{"nodeName":"__NODE__"}}'
kubectl expose pod beacon-__NODE__ --name=beacon-svc --type=NodePort --port=80
sleep 20

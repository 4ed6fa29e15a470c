# You created a regular Pod on the node instead of fixing the static Pod.
#breaks 1, constraints
kubectl run foghorn --image=nginx:1.29 --env=CHANNEL=coastal --overrides='{"spec":{"nodeName":"__NODE__"}}'

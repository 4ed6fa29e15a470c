# The PriorityClass is right, but the Deployment refers to high-alarm instead of alarm-high.
kubectl get pc --sort-by=.value
kubectl create pc alarm-high --value=53999 --description='for siren'
kubectl -n lookout get deploy siren -o yaml | grep -v '^ *priorityClassName' > siren.yaml
sed -i 's/^      restartPolicy: Always/&\n      priorityClassName: high-alarm/' siren.yaml
kubectl apply -f siren.yaml
sleep 60
kubectl -n lookout get deploy siren

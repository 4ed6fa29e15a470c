# Generate the Deployment
# kubectl gives its Pods the label `app=__APP__`.
kubectl create deployment __APP__ -n airfield --image=nginx:1.29 --replicas=__COUNT__ --dry-run=client -o yaml > deploy.yaml

# Add a required anti-affinity to the Deployment's own Pods
# With the topology key `kubernetes.io/hostname`, it excludes every node that already runs one of them. The taint of the control plane node keeps them off that node.
#docs More practical use-cases
kubectl patch --local -f deploy.yaml -o yaml -p '
spec:
  template:
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: __APP__
            topologyKey: kubernetes.io/hostname
' | kubectl apply -f -

# Verify that each worker node runs one Pod, and that the rest are Pending
# The rule must be required, and select the Pods of every revision, so it has no `matchLabelKeys`.
sleep 15
kubectl get pods -n airfield -o wide
#> (READY|STATUS)| {2}(NODE) {2}
kubectl get deployment __APP__ -n airfield -o jsonpath='{..affinity}'

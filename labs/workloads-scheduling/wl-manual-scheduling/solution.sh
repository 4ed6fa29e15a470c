# Stop the scheduler
# It is a static Pod, so move its manifest out of the directory. Deleting its mirror Pod would not stop it.
ssh controlplane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/
sleep 30
ssh controlplane "kubectl get pods -n kube-system -l component=kube-scheduler 2>&1"

# Create the Pod, and confirm that it stays Pending
ssh controlplane kubectl run pinned -n __NS__ --image=nginx:1.29
ssh controlplane kubectl get pod pinned -n __NS__
#> Pending

# Recreate the Pod with nodeName
# You cannot edit this field on an existing Pod. `replace --force` deletes the Pod and creates it from the file. See `kubectl explain pod.spec.nodeName`.
ssh controlplane "kubectl get pod pinned -n __NS__ -o yaml > pinned.yaml"
ssh controlplane "sed -i 's/^spec:/spec:\n  nodeName: __NODE__/' pinned.yaml"
ssh controlplane kubectl replace --force -f pinned.yaml
ssh controlplane kubectl wait pod pinned -n __NS__ --for=condition=Ready

# Start the scheduler, and create the second Pod
ssh controlplane sudo mv /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/
ssh controlplane kubectl run scheduled -n __NS__ --image=nginx:1.29

# Verify that both Pods run, and that pinned is on __NODE__
sleep 45
ssh controlplane kubectl get pods -n __NS__ -o wide
#> (1/1) +(Running) .* (controlplane|node0\d)

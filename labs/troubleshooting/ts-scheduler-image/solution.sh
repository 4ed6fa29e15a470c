# Check the control plane components
# The scheduler records an event for every Pod that it processes. These Pods have none, so suspect the scheduler.
kubectl get pods -n kube-system -l tier=control-plane
#> (READY|STATUS)

# Find out why its image cannot be pulled
# The tag does not exist. The other Kubernetes components use `v__K8S_VERSION__`.
kubectl describe pod kube-scheduler-controlplane -n kube-system
#> (Failed to pull image \S+).*(not found)
ssh controlplane "sudo grep -h image: /etc/kubernetes/manifests/kube-*.yaml"

# Correct the tag in the manifest
# The scheduler is a static Pod, so `kubectl edit` cannot change it.
ssh controlplane "sudo sed -i 's/kube-scheduler:.*/kube-scheduler:v__K8S_VERSION__/' /etc/kubernetes/manifests/kube-scheduler.yaml"

# Verify that the scheduler runs and has placed the Pods
# The three Kubernetes components must have the same tag.
sleep 60
ssh controlplane kubectl get pod kube-scheduler-controlplane -n kube-system
#> 1/1 +Running
ssh controlplane kubectl get deployment trays -n __NS__
#> 3/3
ssh controlplane sudo grep -rh image: /etc/kubernetes/manifests

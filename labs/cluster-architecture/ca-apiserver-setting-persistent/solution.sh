# Record the flag for the next upgrade
# kubeadm regenerates the manifest from this ConfigMap. Edit it first, because the API server is about to restart.
# On a cluster without extra settings, the line is `apiServer: {}`, and you must also delete the braces.
#docs APIServer flags
ssh controlplane "KUBE_EDITOR=\"sed -i 's/^    apiServer:$/&\n      extraArgs:\n      - name: service-node-port-range\n        value: 30000-__LAST__/'\" kubectl edit configmap kubeadm-config -n kube-system"

# Add the flag to the static Pod
# Keep the backup outside the manifest directory. The kubelet restarts the API server when the file changes.
ssh controlplane sudo cp /etc/kubernetes/manifests/kube-apiserver.yaml /root/
ssh controlplane "sudo sed -i 's/^    - --service-cluster-ip-range.*/&\n    - --service-node-port-range=30000-__LAST__/' /etc/kubernetes/manifests/kube-apiserver.yaml"
sleep 60
ssh controlplane "ps -ef | grep kube-apiserver"
#> (--service-node-port-range=\S+)

# Change the node port
# A real API server can return `Forbidden` for its first seconds. If it does, repeat the command.
ssh controlplane "kubectl patch service lamps -n signals -p '{\"spec\":{\"ports\":[{\"port\":80,\"nodePort\":__PORT__}]}}'"

# Verify that the port responds, and that kubeadm has recorded the flag
# In the ConfigMap, the flag must be a list entry with a `name` and a `value`.
sleep 5
ssh controlplane curl -sI node01:__PORT__
#> 200 OK
ssh controlplane kubectl describe configmap kubeadm-config -n kube-system
#> service-node-port-range|value: \d+-\d+

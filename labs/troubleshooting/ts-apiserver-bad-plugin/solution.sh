# Check the API server's container
# "Refused" means that nothing listens on the port. `crictl` works without the API server, and ATTEMPT counts the restarts.
kubectl get nodes 2>&1
#> ^(The connection.*refused)
ssh controlplane sudo crictl ps -a --name kube-apiserver
#> (STATE|NAME|ATTEMPT)\b

# Read the log of the exited container
# The inner command prints the ID of the newest container. The last line reports an unknown admission plugin.
ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name kube-apiserver | head -1) 2>&1 | tail -1'
#> (enable-admission-plugins.*unknown)

# Save the line before you fix the cause
# The log is on stderr, so the pipe needs `2>&1`.
ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name kube-apiserver | head -1) 2>&1 | tail -1 > /opt/report/apiserver-error.txt'

# Correct the name of the plugin
# The plugin that limits kubelets to their own Node and Pods is `NodeRestriction`.
#docs NodeRestriction
ssh controlplane "sudo sed -i 's/__WRONG__/NodeRestriction/' /etc/kubernetes/manifests/kube-apiserver.yaml"

# Verify that the API server runs with both plugins
sleep 40
ssh controlplane kubectl get nodes
#> controlplane +Ready
ssh controlplane "ps -ef | grep kube-apiserver"
#> (--enable-admission-plugins=\S+)
ssh controlplane cat /opt/report/apiserver-error.txt
#> (enable-admission-plugins.*unknown)

# Check the API server's container
# "Refused" means that nothing listens on the port. `crictl` works without the API server.
kubectl get nodes 2>&1
#> ^(The connection.*refused)
ssh controlplane sudo crictl ps -a --name kube-apiserver
#> (STATE|NAME|ATTEMPT)\b

# Read the log of the exited container
# The inner command prints the ID of the newest container. You can also copy the ID from the table.
ssh controlplane 'sudo crictl logs $(sudo crictl ps -aq --name kube-apiserver | head -1) 2>&1 | tail -1'
#> (open /etc/kubernetes/compliance.*directory)

# Compare the node's files with the container's mounts
# The policy exists on the node, but the container sees only what the manifest mounts. The log directory is mounted, and the policy is not.
ssh controlplane sudo ls /etc/kubernetes/compliance
ssh controlplane sudo grep mountPath /etc/kubernetes/manifests/kube-apiserver.yaml

# Mount the policy file
#docs Log backend
ssh controlplane "sudo sed -i -e '/^    volumeMounts:/a\    - mountPath: /etc/kubernetes/compliance/policy.yaml\n      name: audit-policy\n      readOnly: true' -e '/^  volumes:/a\  - name: audit-policy\n    hostPath:\n      path: /etc/kubernetes/compliance/policy.yaml\n      type: File' /etc/kubernetes/manifests/kube-apiserver.yaml"

# Verify that the API server responds and writes the audit log
# The policy records only requests for Secrets, so send one.
sleep 60
ssh controlplane sudo cat /etc/kubernetes/compliance/policy.yaml
ssh controlplane kubectl get secrets -n default 2>&1
ssh controlplane sudo tail -1 /var/log/kubernetes/audit/audit.log
#> ("level":"Metadata").*("requestURI":"[^"]*")

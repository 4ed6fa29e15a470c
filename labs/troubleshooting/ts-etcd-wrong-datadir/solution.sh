# Look at the cluster with a user that bypasses RBAC
# The permissions of `admin.conf` come from a ClusterRoleBinding, whereas `super-admin.conf` needs none. The namespaces are only minutes old, so etcd has started with an empty database.
kubectl get namespaces 2>&1
#> (User "kubernetes-admin" cannot list resource "namespaces")
ssh controlplane sudo kubectl --kubeconfig /etc/kubernetes/super-admin.conf get namespaces

# Find out where etcd stores its data
# `--data-dir` is a path in the container. The volume's `path` is on the node, and points to another directory.
ssh controlplane sudo grep /var/lib /etc/kubernetes/manifests/etcd.yaml

# Check that the original data still exists
ssh controlplane sudo ls -lh /var/lib/etcd/member/snap/db /var/lib/__FOLDER__/member/snap/db

# Stop the API server, the controller manager and the scheduler
# As in a restore, their caches would keep the objects of the other database.
ssh controlplane "sudo mv /etc/kubernetes/manifests/kube-*.yaml /etc/kubernetes/"
sleep 20

# Point the volume to the original directory
ssh controlplane "sudo sed -i 's,path: /var/lib/__FOLDER__,path: /var/lib/etcd,' /etc/kubernetes/manifests/etcd.yaml"
sleep 20

# Start the components again, and restart the kubelet
# Each kubelet has a cache too, so on a real cluster, restart it on every node.
ssh controlplane "sudo mv /etc/kubernetes/kube-*.yaml /etc/kubernetes/manifests/"
ssh controlplane sudo systemctl restart kubelet

# Verify that the nodes and the Deployment are back
# All three paths must be `/var/lib/etcd`.
sleep 60
ssh controlplane kubectl get nodes
#> (STATUS|AGE)
ssh controlplane kubectl get deployment globe -n atlas
#> 2/2
ssh controlplane sudo grep /var/lib /etc/kubernetes/manifests/etcd.yaml

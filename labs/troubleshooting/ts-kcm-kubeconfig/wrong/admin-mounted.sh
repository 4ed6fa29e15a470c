# The flag names the right file, but the volume mounts admin.conf at that path.
#breaks constraints
ssh controlplane "sudo sed -i -e 's,__FILE__,controller-manager.conf,' -e 's, path: /etc/kubernetes/controller-manager.conf, path: /etc/kubernetes/admin.conf,' /etc/kubernetes/manifests/kube-controller-manager.yaml"
sleep 60

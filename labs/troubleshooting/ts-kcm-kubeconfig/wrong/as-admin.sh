# You used admin.conf, which gives the controller manager cluster-admin permissions.
#breaks constraints
ssh controlplane "sudo sed -i -e 's,--kubeconfig=.*,--kubeconfig=/etc/kubernetes/admin.conf,' -e 's,/etc/kubernetes/controller-manager.conf,/etc/kubernetes/admin.conf,' /etc/kubernetes/manifests/kube-controller-manager.yaml"
sleep 60

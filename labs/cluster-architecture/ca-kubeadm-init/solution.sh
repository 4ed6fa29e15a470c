# Initialize the cluster
# `kubeadm init --help` lists the flags.
ssh n1 sudo kubeadm init --pod-network-cidr=__PODS__ --service-cidr=__SERVICES__ --control-plane-endpoint=__NAME__:6443
#> initialized successfully

# Copy the admin kubeconfig to your home directory
# `kubeadm init` prints these three commands.
ssh n1 'mkdir -p $HOME/.kube'
ssh n1 'sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config'
ssh n1 'sudo chown $(id -u):$(id -g) $HOME/.kube/config'

# Install the Pod network
# Flannel's `Network` must match the Pod CIDR. In this manifest, it already does.
ssh n1 "grep '\"Network\"' /opt/network/kube-flannel.yml"
ssh n1 kubectl apply -f /opt/network/kube-flannel.yml

# Verify the node, the add-ons and the settings
# Compare the three settings with the task.
# The Service `kubernetes` must have the first address of the Service CIDR.
sleep 60
ssh n1 kubectl get nodes
#> n1 +Ready
ssh n1 kubectl get deployment coredns -n kube-system
#> 2/2
ssh n1 kubectl get daemonsets -A
#> \b(NAME|READY)\b
ssh n1 kubectl describe configmap kubeadm-config -n kube-system
#> Subnet:|controlPlaneEndpoint:
ssh n1 kubectl get service kubernetes
#> (CLUSTER-IP)

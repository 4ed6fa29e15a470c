# You copied the kubeconfig to the wrong path that the flag names, which is not mounted in the container.
#breaks 1
ssh controlplane "sudo cp /etc/kubernetes/controller-manager.conf /etc/kubernetes/__FILE__"
sleep 360

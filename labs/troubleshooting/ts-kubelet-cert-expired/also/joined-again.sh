# Alternative: Run `sudo kubeadm reset -f` on the node, and join it again with the output of `kubeadm token create --print-join-command`. This is easier to remember, but removes the node's containers and local kubelet settings.
ssh controlplane "sudo kubeadm token create --print-join-command 2> /dev/null" > join.txt
ssh __NODE__ "sudo kubeadm reset -f 2>&1"
ssh __NODE__ "sudo $(cat join.txt) 2>&1"
kubectl wait --for=condition=Ready node/__NODE__ --timeout=120s

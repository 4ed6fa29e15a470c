# Find the Pod CIDR of the cluster
ssh controlplane "kubectl get configmap kubeadm-config -n kube-system -o yaml | grep podSubnet"

# Set that network in the manifest, and apply it
ssh controlplane sed -i s,10.244.0.0/16,10.120.0.0/16, /opt/flannel/kube-flannel.yml
ssh controlplane kubectl apply -f /opt/flannel/kube-flannel.yml

# Check the Flannel Pods
# The Pod on `node01` crashes, and the log names a missing kernel module.
sleep 30
ssh controlplane kubectl get pods -n kube-flannel -o wide
#> (READY|STATUS)| {2}(NODE) {2}
ssh controlplane kubectl logs -n kube-flannel -l app=flannel -c kube-flannel
#> (Failed to check br_netfilter.*)

# Load the module on node01, now and at boot
ssh node01 sudo modprobe br_netfilter
ssh node01 "echo br_netfilter | sudo tee /etc/modules-load.d/br_netfilter.conf"

# Restart Flannel
# The crashed Pod would recover by itself, but only after its back-off.
# Memorize `/etc/modules-load.d`, because kubernetes.io has no example.
kubectl rollout restart daemonset kube-flannel-ds -n kube-flannel

# Verify that Flannel and CoreDNS are available
# The module is loaded after a reboot only if a `.conf` file names it.
kubectl rollout status daemonset kube-flannel-ds -n kube-flannel
#> successfully rolled out
kubectl rollout status deployment coredns -n kube-system
#> successfully rolled out
ssh node01 grep -r br_netfilter /etc/modules-load.d

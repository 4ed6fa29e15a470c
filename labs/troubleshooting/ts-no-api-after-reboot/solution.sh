# Look for the API server's container
# No container is running at all. The kubelet starts the static Pods, so check it next.
kubectl get nodes 2>&1
#> ^(The connection.*refused)
ssh controlplane sudo crictl ps
#> (STATE|NAME)\b

# Check the kubelet
# `203/EXEC` means that systemd could not execute the program.
ssh controlplane systemctl status kubelet
#> (Active: \S+ \S+)
#> (ExecStart=\S+).*(status=203/EXEC)

# Compare the unit with the installed binary
# The last `ExecStart` applies. It is in the drop-in `10-kubeadm.conf`, and has the wrong path.
ssh controlplane systemctl cat kubelet
#> ^# /|^(ExecStart=\S*)
ssh controlplane which kubelet

# Correct the path, and restart the kubelet
# systemd uses an edited unit only after `daemon-reload`.
ssh controlplane "sudo sed -i 's,__BINARY__,/usr/bin/kubelet,' __DIRECTORY__/10-kubeadm.conf"
ssh controlplane "sudo systemctl daemon-reload && sudo systemctl restart kubelet"

# Verify that the kubelet starts at boot, and that the control plane runs
# The unit must run `/usr/bin/kubelet`, which package upgrades replace.
sleep 60
ssh controlplane systemctl is-enabled kubelet
ssh controlplane kubectl get nodes
#> controlplane +Ready
ssh controlplane kubectl get pods -n kube-system -l tier=control-plane
#> (READY|STATUS)
ssh controlplane "systemctl cat kubelet | grep ExecStart | tail -1"
#> ^(ExecStart=\S+)

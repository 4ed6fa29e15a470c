# Find out why the node is NotReady
# The kubelet has stopped reporting, so continue on the node.
kubectl describe node __NODE__
#> ^ +(Ready +Unknown).*(Kubelet stopped.*)

# Read the kubelet's status and log
# The kubelet keeps exiting because it cannot connect to the container runtime.
ssh __NODE__ systemctl status kubelet
#> (Active: \S+ \S+)
ssh __NODE__ "sudo journalctl -u kubelet | grep 'command failed' | tail -1"
#> (validate CRI v1 runtime API for endpoint \S+)

# Check the container runtime
# A masked unit cannot be started or enabled.
ssh __NODE__ systemctl status containerd
#> Loaded:|Active:

# Unmask, enable and start containerd
# `enable` starts it at boot, and `--now` starts it immediately. systemd retries the kubelet every 10 seconds.
ssh __NODE__ sudo systemctl unmask containerd 2>&1
ssh __NODE__ sudo systemctl enable --now containerd 2>&1

# Verify that both services start at boot, and that the node runs its Pod
sleep 40
ssh __NODE__ systemctl is-enabled containerd kubelet
kubectl get node __NODE__
#> __NODE__ +Ready
kubectl get daemonset __APP__ -n __NS__
#> (DESIRED|READY)

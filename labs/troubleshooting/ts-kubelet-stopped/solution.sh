# Find out why the node is NotReady
# The kubelet has stopped reporting. The control plane knows no more, so continue on the node.
kubectl describe node __NODE__
#> ^ +(Ready +Unknown).*(Kubelet stopped.*)

# Check the kubelet
# It is not crashing. It is stopped (`inactive`), and does not start at boot (`disabled`).
ssh __NODE__ systemctl status kubelet
#> (Loaded: .*disabled;)
#> (Active: \S+ \S+)

# Enable and start the kubelet
# `enable` starts it at boot, and `--now` starts it immediately.
ssh __NODE__ sudo systemctl enable --now kubelet 2>&1

# Verify that the kubelet starts at boot, and that the node is Ready
# A cordoned node would also show `SchedulingDisabled`.
sleep 20
ssh __NODE__ systemctl is-enabled kubelet
kubectl get node __NODE__
#> __NODE__ +Ready

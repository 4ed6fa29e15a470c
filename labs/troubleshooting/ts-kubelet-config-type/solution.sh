# Find out why the node is NotReady
# The kubelet does not report. Its journal shows that it cannot parse its configuration file.
kubectl describe node __NODE__
#> ^ +(Ready +Unknown).*(Kubelet stopped.*)
ssh __NODE__ "sudo journalctl -u kubelet | grep 'command failed' | tail -1"
#> (/var/lib/kubelet/config.yaml).*(cannot unmarshal.*int32)

# Remove the quotes, and restart the kubelet
# The quotes turn the number into a string. `podsPerNode` is not a kubelet setting, so delete it.
ssh __NODE__ "sudo sed -i -e 's/^maxPods:.*/maxPods: __PODS__/' -e /^podsPerNode/d /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"

# Verify the node's status and capacity
sleep 20
kubectl get node __NODE__
#> __NODE__ +Ready
kubectl describe node __NODE__
#> ^Capacity:|^Allocatable:|^  pods: +__PODS__

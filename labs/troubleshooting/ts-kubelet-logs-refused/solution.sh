# Read the error
# The API server cannot connect to port 10250 of the node, which is the kubelet's.
kubectl logs stocktake -n __NS__ 2>&1
#> (dial tcp.*refused)

# Find out where the kubelet listens
# It listens only on the loopback address, as its configuration file specifies.
ssh __NODE__ "sudo ss -ltnp | grep kubelet"
#> (\S+:10250).*(users.*)
ssh __NODE__ sudo grep -i address /var/lib/kubelet/config.yaml

# Remove the setting, and restart the kubelet
# The default is `0.0.0.0`, which means all addresses.
ssh __NODE__ "sudo sed -i '/^address:/d' /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"

# Save the matching log lines
sleep 10
kubectl logs stocktake -n __NS__ | grep MISMATCH > mismatches.txt

# Verify the file and kubectl exec
cat mismatches.txt
kubectl exec stocktake -n __NS__ -- hostname

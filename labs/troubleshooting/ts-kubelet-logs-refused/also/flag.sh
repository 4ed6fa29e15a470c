# Overrides the field with a flag that names the node's IP address.
ip=$(kubectl get node __NODE__ -o jsonpath='{.status.addresses[0].address}')
ssh __NODE__ "echo KUBELET_EXTRA_ARGS=--address=$ip | sudo tee /etc/default/kubelet && sudo systemctl restart kubelet"
sleep 10
kubectl logs -n __NS__ stocktake | grep MISMATCH > mismatches.txt

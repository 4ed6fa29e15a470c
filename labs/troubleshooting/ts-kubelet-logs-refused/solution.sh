ssh __NODE__ 'sudo ss -ltnp | grep kubelet'
ssh __NODE__ "sudo sed -i '/^address:/d' /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
sleep 10
kubectl logs -n __NS__ stocktake | grep MISMATCH > mismatches.txt

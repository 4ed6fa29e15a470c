# You also disabled authorization.
ssh __NODE__ "sudo sed -i -e '/^address:/d' -e 's/mode: Webhook/mode: AlwaysAllow/' /var/lib/kubelet/config.yaml && sudo systemctl restart kubelet"
sleep 10
kubectl logs -n __NS__ stocktake | grep MISMATCH > mismatches.txt

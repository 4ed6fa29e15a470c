# You did not restart the kubelet, which reads its configuration only at startup.
#breaks 1
ssh __NODE__ "sudo sed -i '/^address:/d' /var/lib/kubelet/config.yaml"
ssh __NODE__ 'sudo crictl logs $(sudo crictl ps -q --name stocktake)' | grep MISMATCH > mismatches.txt

# The kubelet was restarted but not enabled, and node02 was cordoned for the repair and never uncordoned.
kubectl cordon node02
ssh node02
sudo -i
systemctl restart containerd
systemctl restart kubelet
exit
exit
sleep 30
kubectl get nodes

# The kubelet was enabled but not started, in the belief that enable also starts it.
ssh node02
systemctl status kubelet | head -3
sudo systemctl enable kubelet.service
sudo systemctl daemon-reload
exit
kubectl uncordon node02
sleep 30
kubectl get nodes

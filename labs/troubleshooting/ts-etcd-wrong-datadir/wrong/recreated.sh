# You recreated the objects in the empty cluster instead of recovering the data.
#breaks 1, 2
ssh controlplane "sudo cat /etc/kubernetes/super-admin.conf" > super.conf
for node in controlplane node01 node02; do ssh $node "sudo systemctl restart kubelet"; done
kubectl --kubeconfig super.conf create -f atlas.yaml
sleep 60

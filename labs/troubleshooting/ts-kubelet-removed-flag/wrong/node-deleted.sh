# You deleted the Node. The kubelet still does not start, so the node is not registered again.
#breaks 1
kubectl delete node node01
ssh node01 sudo systemctl restart kubelet
sleep 30

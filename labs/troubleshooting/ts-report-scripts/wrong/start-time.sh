# You sorted by start time. A Pod that had to wait for a node starts after Pods that were created later.
echo 'kubectl get __RESOURCE__ -A --sort-by=.status.startTime' > by-age.sh
echo 'kubectl get pods -n __NS__ --field-selector spec.nodeName=__NODE__ -o name' > on-node.sh
bash by-age.sh
bash on-node.sh

echo 'kubectl get __RESOURCE__ -A --sort-by=.metadata.creationTimestamp' > by-age.sh
echo 'kubectl get pods -n __NS__ --field-selector spec.nodeName=__NODE__ -o name' > on-node.sh
bash by-age.sh
bash on-node.sh

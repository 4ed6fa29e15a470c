# You sorted by resource version, which changes with every update of an object.
echo 'kubectl get __RESOURCE__ -A --sort-by=.metadata.resourceVersion' > by-age.sh
echo 'kubectl get pods -n __NS__ --field-selector spec.nodeName=__NODE__ -o name' > on-node.sh
bash by-age.sh
bash on-node.sh

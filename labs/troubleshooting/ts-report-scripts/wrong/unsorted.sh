# You relied on the default order, which is by namespace and name.
echo 'kubectl get __RESOURCE__ -A' > by-age.sh
echo 'kubectl get pods -n __NS__ --field-selector spec.nodeName=__NODE__ -o name' > on-node.sh

# You wrote a script that prints the current names instead of querying the cluster.
#breaks 2
echo 'kubectl get __RESOURCE__ -A --sort-by=.metadata.creationTimestamp' > by-age.sh
kubectl get pods -n __NS__ --field-selector spec.nodeName=__NODE__ -o name | sed 's/^/echo /' > on-node.sh

# Find the Deployment with the image
kubectl get deployments -A -o wide
#> (stall-\d) .* (\S*httpd:\S+)

# Find its release
# Helm annotates every resource that it manages.
kubectl describe deployment stall-3 -n harbour | grep meta.helm.sh
#> (meta.helm.sh.*)

# Uninstall the release
helm uninstall __NAME__ -n harbour

# Find the pending release, and write its name and namespace
helm list -A --pending
#> (NAMESPACE|REVISION|STATUS|CHART)
echo __STUCK__ night > pending.txt

# Verify that the other four releases remain
helm list -A
#> (NAMESPACE|REVISION|STATUS|CHART)
cat pending.txt

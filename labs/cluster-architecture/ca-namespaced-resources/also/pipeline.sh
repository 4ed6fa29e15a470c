# Omits the API groups, and counts the objects in one listing.
kubectl api-resources --no-headers | awk '$(NF-1) == "true" {print $1}' | sort -u > namespaced.txt
kubectl get __RESOURCE__ -A --no-headers | awk '/^team-/ {print $1}' | sort | uniq -c | sort -rn | head -1 > crowded.txt

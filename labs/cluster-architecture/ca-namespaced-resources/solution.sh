# Save the namespaced resource types
kubectl api-resources --namespaced -o name > namespaced.txt

# Count the __KIND__s in each team namespace
# `cut` keeps the first column, which is the namespace, and `uniq -c` counts equal lines.
kubectl get __RESOURCE__ -A | grep ^team- | cut -d' ' -f1 | uniq -c

# Write the namespace with the highest count
echo __CROWDED__ __COUNT__ > crowded.txt

# Verify both files
# The first two counts must be equal. The number in `crowded.txt` must not include the header.
kubectl api-resources --namespaced -o name | wc -l
wc -l namespaced.txt
kubectl get __RESOURCE__ -n __CROWDED__ -o name | wc -l
cat crowded.txt

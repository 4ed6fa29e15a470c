# Save the namespaced resource types
kubectl api-resources --namespaced -o name > namespaced.txt

# Count the __KIND__s in each team namespace
# `cut` keeps the first column, which is the namespace, and `uniq -c` counts equal lines.
kubectl get __RESOURCE__ -A | grep ^team- | cut -d' ' -f1 | uniq -c

# Write the namespace with the highest count
echo __CROWDED__ __COUNT__ > crowded.txt

# Verify both files
head -3 namespaced.txt
cat crowded.txt

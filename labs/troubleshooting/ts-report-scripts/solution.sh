# Try the first command
# `--sort-by` sorts in ascending order, so the oldest __KIND__ comes first and the newest last.
#docs Viewing and finding resources
kubectl get __RESOURCE__ -A --sort-by=.metadata.creationTimestamp
#> ^(?:__NS__|default) +(\S+) .* (\S+)$

# Try the second command
# `--field-selector` filters on a field of the Pod, and `-o name` omits the other columns.
kubectl get pods -n __NS__ --field-selector spec.nodeName=__NODE__ -o name

# Write the commands to the scripts
# Write `kubectl` in full, and write the command rather than its output.
echo 'kubectl get __RESOURCE__ -A --sort-by=.metadata.creationTimestamp' > by-age.sh
echo 'kubectl get pods -n __NS__ --field-selector spec.nodeName=__NODE__ -o name' > on-node.sh

# Verify both scripts with bash
# Each file must contain a kubectl command, and AGE must decrease from top to bottom.
cat by-age.sh on-node.sh
bash by-age.sh
#> ^(?:__NS__|default) +(\S+) .* (\S+)$
bash on-node.sh
#> pod/

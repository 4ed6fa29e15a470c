# Count the matching lines in the container's log
# `-c` selects the container. Without it, kubectl shows the Pod's first container.
kubectl logs __POD__ -n __NS__ -c __CHECKER__ | grep -c __CODE__

# Write the lines to the file
kubectl logs __POD__ -n __NS__ -c __CHECKER__ | grep __CODE__ > failures.log

# Verify the number of lines and their content
# Both counts must be equal, and the lines must have no added prefix.
kubectl logs __POD__ -n __NS__ -c __CHECKER__ | grep -c __CODE__
wc -l failures.log
head -3 failures.log

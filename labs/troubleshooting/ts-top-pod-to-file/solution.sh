# List the Pods with the label, highest CPU usage first
# They run in several namespaces, so add `-A`.
kubectl top pods -A -l line=__LINE__ --sort-by=cpu
#> \d{3}m

# Write the first name
# Only the file is graded. Copying one name is faster than writing a pipeline.
pod=$(kubectl top pods -A -l line=__LINE__ --sort-by=cpu --no-headers | head -n 1 | awk '{print $2}')
echo "$pod" > hot-pod.txt

# Verify that the file has only the name in the first row
kubectl top pods -A -l line=__LINE__ --sort-by=cpu | head -3
cat hot-pod.txt

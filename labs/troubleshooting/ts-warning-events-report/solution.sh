# List the first Warning events in creation order
# The field selector filters by type. The OBJECT column combines the kind and the name, which the task wants separately.
kubectl get events -n __NS__ --field-selector type=Warning --sort-by=.metadata.creationTimestamp | head -7
#> (REASON|OBJECT)

# Write the three fields of each event
# `custom-columns` prints the fields that you name. `kubectl explain event` lists them.
kubectl get events -n __NS__ --field-selector type=Warning --sort-by=.metadata.creationTimestamp --no-headers \
  -o custom-columns=KIND:.involvedObject.kind,NAME:.involvedObject.name,REASON:.reason > warnings.txt

# Count the distinct objects
# An object can have several events. `sort -u -k 1,2` keeps one line for each kind and name.
sort -u -k 1,2 warnings.txt | wc -l > warn-count.txt

# Verify both files
# The file must begin with the same events as the sorted list. The count is that of the objects, so it is lower than the number of lines.
kubectl get events -n __NS__ --field-selector type=Warning --sort-by=.metadata.creationTimestamp | head -7
#> (REASON|OBJECT)
head -6 warnings.txt
cat warn-count.txt
wc -l warnings.txt

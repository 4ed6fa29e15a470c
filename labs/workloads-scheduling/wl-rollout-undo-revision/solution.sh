# Find the revision with the change cause
kubectl rollout history deployment __APP__ -n __NS__
number=$(kubectl rollout history deployment __APP__ -n __NS__ | awk '$3 == "__WANTED__" {print $1}')

# Roll back to it
kubectl rollout undo deployment __APP__ -n __NS__ --to-revision=$number
kubectl rollout status deployment __APP__ -n __NS__
#> successfully rolled out

# Read the history again
# The restored revision gets the next number, and its old number disappears.
kubectl rollout history deployment __APP__ -n __NS__
current=$(kubectl rollout history deployment __APP__ -n __NS__ | awk '$3 == "__WANTED__" {print $1}')

# Write the new number
echo $current > revision.txt

# Verify the last revision and the file
# The last row must have the change cause `edition __WANTED__`, and the number in the file.
kubectl rollout history deployment __APP__ -n __NS__
cat revision.txt

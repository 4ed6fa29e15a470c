# The drain times out, which leaves the node cordoned but not empty.
#breaks 1
kubectl drain __NODE__ --ignore-daemonsets --delete-emptydir-data --force --timeout=20s

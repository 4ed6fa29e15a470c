# You recreated the namespace and its objects instead of restoring them.
kubectl create -f archive.yaml
sleep 30

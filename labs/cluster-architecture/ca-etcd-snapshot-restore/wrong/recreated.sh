# You recreated the namespace and its objects instead of restoring them.
#breaks 1
kubectl create -f archive.yaml
sleep 30

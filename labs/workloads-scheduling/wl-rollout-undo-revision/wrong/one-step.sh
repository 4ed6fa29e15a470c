# The Deployment is at the previous revision, which is also broken.
#breaks 1
kubectl rollout undo deployment __APP__ -n __NS__
echo 6 > revision.txt

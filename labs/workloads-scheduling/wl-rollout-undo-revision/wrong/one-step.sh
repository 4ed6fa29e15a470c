# You rolled back one revision, which is also broken.
kubectl rollout undo deployment __APP__ -n __NS__
echo 6 > revision.txt

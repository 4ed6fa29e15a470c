# The volume was retained and the Deployment and PVC were deleted, but Released was taken to mean available: its
# claimRef was not removed.
kubectl -n mesa describe deploy pricing | grep ClaimName
vol=$(kubectl get pv | grep data-rowan | awk '{print $1}')
kubectl get pv $vol -o yaml > pv.yaml
sed -i 's/ReclaimPolicy: Delete/ReclaimPolicy: Retain/' pv.yaml
kubectl apply -f pv.yaml
kubectl -n mesa delete deploy/pricing pvc/data-rowan
sleep 10
kubectl get pv

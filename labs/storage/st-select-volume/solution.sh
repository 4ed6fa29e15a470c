# Find the volume and its class
kubectl get pv -L tier
#> (STATUS|STORAGECLASS|TIER)

# Write the claim
# kubectl cannot generate a PVC. Copy the example, which has a selector, and delete what you do not need.
#docs PersistentVolumeClaims
kubectl apply -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: __CLAIM__
  namespace: __SPACE__
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: __SIZE__
  storageClassName: safe
  selector:
    matchLabels:
      tier: __TIER__
EOF

# Generate the Pod, and add the volume
#docs Claims As Volumes
kubectl run keeper -n __SPACE__ --image=nginx:1.29 --dry-run=client -o yaml > pod.yaml
kubectl patch --local -f pod.yaml -o yaml -p '
spec:
  containers:
  - name: keeper
    volumeMounts:
    - name: safe
      mountPath: /treasure
  volumes:
  - name: safe
    persistentVolumeClaim:
      claimName: __CLAIM__
' | kubectl apply -f -

# Verify that the claim has the __TIER__ volume, and that the Pod runs
# A PVC can get the right volume by chance, so also read its selector.
sleep 10
kubectl get pv -L tier
#> (Bound) +(\S+) .* (__TIER__)$
kubectl get pod keeper -n __SPACE__
#> 1/1 +Running
kubectl get pvc __CLAIM__ -n __SPACE__ -o jsonpath='{.spec.selector}'
kubectl describe pod keeper -n __SPACE__
#>  from [^k]\S* \(

# The new class lacks the parameters and the default annotation.
#breaks 1
for pv in $(kubectl get pv -o jsonpath='{.items[?(@.spec.storageClassName=="__CLASS__")].metadata.name}'); do
  kubectl patch pv $pv -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
done
kubectl delete storageclass __CLASS__
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: __CLASS__
provisioner: rancher.io/local-path
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
EOF

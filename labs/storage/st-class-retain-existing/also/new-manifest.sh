# Deletes the class and creates it from a new manifest.
for pv in $(kubectl get pv -o jsonpath='{.items[?(@.spec.storageClassName=="__CLASS__")].metadata.name}'); do
  kubectl patch pv $pv -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
done
kubectl delete storageclass __CLASS__
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: __CLASS__
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: rancher.io/local-path
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
parameters:
  nodePath: /opt/local-path-provisioner
allowVolumeExpansion: true
EOF

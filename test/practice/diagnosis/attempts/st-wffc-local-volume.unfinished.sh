# The StorageClass is right; the PersistentVolume and the Pod do not exist yet, pod.yaml is only a skeleton without the
# volume, and the Pod tmp is scratch work.
kubectl get sc local-path -o yaml > example-sc.yaml
kubectl create -f - <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local-fast
provisioner: kubernetes.io/no-provisioner
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
EOF
kubectl -n slate run tmp --image=busybox:1.37 -- sleep 600
kubectl -n slate run quarry-db --image=busybox:1.37 --dry-run=client -o yaml --command -- sleep 1d > pod.yaml
kubectl explain pv.spec.local | head -5

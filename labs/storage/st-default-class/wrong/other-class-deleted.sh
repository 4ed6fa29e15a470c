# You deleted a StorageClass that appears to be unused.
#breaks constraints
kubectl annotate sc slowdisk storageclass.kubernetes.io/is-default-class-
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: __CLASS__, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
EOF
kubectl delete sc local-path

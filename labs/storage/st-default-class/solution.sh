# Create the class as a default
# The example in the documentation has the annotation. Set it to `"true"`, with the quotes.
#docs StorageClass objects
kubectl apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: __CLASS__
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
EOF

# Turn off the annotation on the old default
# Kubernetes does not do this for you.
kubectl annotate storageclass slowdisk storageclass.kubernetes.io/is-default-class=false --overwrite

# Verify that only __CLASS__ is a default
# Use `describe`, because the table of `kubectl get` can mark only the newest of several defaults.
kubectl describe storageclass
#> ^(?:Name|IsDefaultClass|Provisioner|VolumeBindingMode):

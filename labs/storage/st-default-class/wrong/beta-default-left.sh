# The beta annotation makes slowdisk a second default class.
kubectl get storageclass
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
kubectl annotate storageclass slowdisk storageclass.kubernetes.io/is-default-class=false --overwrite
kubectl annotate storageclass slowdisk storageclass.beta.kubernetes.io/is-default-class=true

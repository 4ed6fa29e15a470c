apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: example
provisioner: example.com/driver
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: false

description: You created a PersistentVolume manually, which binds only this PVC.
breaks: [constraints]
replace:
  - from: kubectl get csinodes
    to: |-
      kubectl apply -f - <<'EOF'
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: coins}
      spec:
        storageClassName: vault-fast
        accessModes: [ReadWriteOnce]
        capacity: {storage: 2Gi}
        csi: {driver: vault.csi.example.com, volumeHandle: coins}
      EOF
      sleep 30

description: All Pods share one PVC.
breaks: [1]
before: |
  kubectl apply -f - <<'EOF'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data-abacus-0, namespace: __SPACE__}
  spec: {accessModes: [ReadWriteOnce], storageClassName: __CLASS__, resources: {requests: {storage: __SIZE__}}}
  EOF
replace:
  - from: |-
      volumes: null
        volumeClaimTemplates:
        - metadata:
            name: data
          spec:
            accessModes:
            - ReadWriteOnce
            storageClassName: __CLASS__
            resources:
              requests:
                storage: __SIZE__
    to: "volumes: [{name: data, persistentVolumeClaim: {claimName: data-abacus-0}}]"

description: The PVC of a generic ephemeral volume is also deleted together with the Pod.
replace:
  - from: "emptyDir: {}"
    to: |-
      ephemeral:
                volumeClaimTemplate:
                  spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 10Mi}}}

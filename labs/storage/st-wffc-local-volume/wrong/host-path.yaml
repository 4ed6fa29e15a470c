description: You used a hostPath volume without node affinity.
breaks: [2]
replace:
  - from: |-
      local:
          path: /mnt/fast
        nodeAffinity:
          required:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/hostname
                operator: In
                values:
                - __NODE__
    to: "hostPath: {path: /mnt/fast}"

description: You used a separate emptyDir volume for each container.
breaks: [1]
replace:
  - from: |
      scratch\
                mountPath: __SCRATCH__\
    to: |
      scratch-tap\
                mountPath: __SCRATCH__\
  - from: "medium: Memory"
    to: |-
      medium: Memory\
          - name: scratch-tap\
            emptyDir: {medium: Memory, sizeLimit: __LIMIT__}

description: You used a hostPath volume, which outlives the Pod.
breaks: [1]
replace:
  - from: |-
      emptyDir:\
              sizeLimit: __LIMIT__\
              medium: Memory
    to: "hostPath: {path: /tmp/brewer, type: DirectoryOrCreate}"

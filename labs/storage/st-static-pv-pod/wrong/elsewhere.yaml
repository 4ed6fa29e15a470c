description: You mounted the volume at a different path, so the file is written to the container filesystem.
breaks: [3]
replace:
  - from: echo __WORD__
    to: mkdir -p __MOUNT__; echo __WORD__
  - from: "mountPath: __MOUNT__"
    to: "mountPath: /store"

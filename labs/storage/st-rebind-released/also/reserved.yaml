description: >-
  Alternative: Instead of removing `claimRef`, set its `name` and `namespace` to those of the new PVC, and delete its
  `uid` and `resourceVersion`. This is safer in a shared cluster, because no other PVC can bind to the volume in the
  meantime.
replace:
  - from: |
      --type=json -p '[{"op": "remove", "path": "/spec/claimRef"}]'
    to: |
      -p '{"spec":{"claimRef":{"name":"__CLAIM__","namespace":"__SPACE__","uid":null,"resourceVersion":null}}}'
  - from: "  volumeName: __DISK__\n"
    to: ""

description: You deleted the previous default StorageClass.
breaks: [constraints]
before: kubectl delete storageclass slowdisk
replace:
  - from: |
      kubectl annotate storageclass slowdisk storageclass.kubernetes.io/is-default-class=false --overwrite
    to: ""

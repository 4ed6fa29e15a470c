description: You left the previous default in place.
breaks: [2]
replace:
  - from: |
      kubectl annotate storageclass slowdisk storageclass.kubernetes.io/is-default-class=false --overwrite
    to: ""

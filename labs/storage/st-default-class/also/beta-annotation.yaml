description: Kubernetes still honors the beta annotation.
replace:
  - from: 'storageclass.kubernetes.io/is-default-class: "true"'
    to: 'storageclass.beta.kubernetes.io/is-default-class: "true"'

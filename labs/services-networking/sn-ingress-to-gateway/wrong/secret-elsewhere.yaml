description: You referred to a Secret in another namespace without a ReferenceGrant.
breaks: [1]
before: |
  kubectl get secret __SECRET__ -n post -o yaml | sed "s/namespace: post/namespace: default/; /uid:/d; /resourceVersion:/d" | kubectl create -f -
replace:
  - from: 'name: __SECRET__'
    to: '{name: __SECRET__, namespace: default}'

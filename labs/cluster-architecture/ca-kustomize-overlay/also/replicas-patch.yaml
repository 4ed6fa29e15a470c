description: "Alternative: Set `/spec/replicas` in the patch. kubernetes.io shows this way, so you need not memorize the field `replicas`."
replace:
  - from: "replicas:\n  - name: press\n    count: __REPLICAS__\n"
    to: ""
  - from: "value: __LIMIT__\n"
    to: "value: __LIMIT__\n      - op: add\n        path: /spec/replicas\n        value: __REPLICAS__\n"

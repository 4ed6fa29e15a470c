description: Sets the replicas with the field `replicas` instead of a patch.
replace:
  - from: "      - op: add\n        path: /spec/replicas\n        value: __REPLICAS__\n"
    to: "replicas: [{name: press, count: __REPLICAS__}]\n"

description: Uses projected volumes, with explicit items and a per-file mode.
replace:
  - from: --from-file=oven.properties
    to: --from-file=oven.properties=oven.properties
  - from: "mountPath: __FOLDER__"
    to: "mountPath: __FOLDER__/"
  - from: "mountPath: /etc/pantry"
    to: "mountPath: /etc/pantry/"
  - from: |-
      configMap:
                name: oven
    to: |-
      projected:
                sources:
                - configMap: {name: oven, items: [{key: oven.properties, path: oven.properties}, {key: fan, path: fan}]}
  - from: |-
      secret:
                secretName: pantry
                defaultMode: __MODE__
    to: |-
      projected:
                sources:
                - secret: {name: pantry, items: [{key: password, path: password, mode: __MODE__}]}

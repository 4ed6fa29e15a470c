description: Uses a different volume name and the Recreate strategy.
replace:
  - from: |
      kubectl patch deployment diary -n __SPACE__ -p '
      spec:
        template:
          spec:
            volumes:
            - name: pages
              emptyDir: null
              persistentVolumeClaim:
                claimName: __CLAIM__
      '
    to: |
      kubectl patch deployment diary -n __SPACE__ --type=json -p '[
        {"op": "replace", "path": "/spec/strategy", "value": {"type": "Recreate"}},
        {"op": "replace", "path": "/spec/template/spec/volumes", "value": [{"name": "book", "persistentVolumeClaim": {"claimName": "__CLAIM__"}}]},
        {"op": "replace", "path": "/spec/template/spec/containers/0/volumeMounts/0/name", "value": "book"}
      ]'

description: You added no writable volume, so the container crashes.
replace:
  - from: |2
              volumeMounts:
              - name: spool
                mountPath: /var/spool/meter
            volumes:
            - name: spool
              emptyDir: {}
    to: ""

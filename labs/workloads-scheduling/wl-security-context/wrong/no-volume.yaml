description: You added no writable volume, so the container crashes.
breaks: [4]
replace:
  - from: |2
              volumeMounts:
              - name: spool
                mountPath: /var/spool/meter
            volumes:
            - name: spool
              emptyDir: {}
    to: ""

description: The volume is not mounted in the scribe container.
breaks: [3]
replace:
  - from: |2
            containers:
            - name: scribe
              volumeMounts:
              - name: logs
                mountPath: __FOLDER__
    to: ""

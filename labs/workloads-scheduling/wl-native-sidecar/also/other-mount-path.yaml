description: Mounts the volume at a different path in the sidecar and uses a shell.
replace:
  - from: |-
      - tail -n +1 -F __FOLDER__/out.log
              volumeMounts:
              - name: logs
                mountPath: __FOLDER__
    to: |-
      args: ["cd /in; touch out.log; tail -n +1 -f *.log"]
              volumeMounts:
              - name: logs
                mountPath: /in
  - from: "name: logs"
    to: "name: shared"
    all: true
  - from: "emptyDir: {}"
    to: "emptyDir: {medium: Memory}"

description: Uses an exec startup probe and a named port, and recreates the Deployment.
replace:
  - from: kubectl patch deployment boiler -n __NS__ -p
    to: |-
      kubectl get deployment boiler -n __NS__ -o yaml > old.yaml
      kubectl patch -f old.yaml --local -o yaml -p
  - from: |-
      startupProbe:
                httpGet:
                  path: __ALIVE__
                  port: __PORT__
    to: |-
      ports: [{name: steam, containerPort: __PORT__}]
              startupProbe:
                exec: {command: [curl, -sf, "localhost:__PORT____ALIVE__"]}
  - from: "port: __PORT__"
    to: "port: steam"
  - from: "initialDelaySeconds: null"
    to: |-
      initialDelaySeconds: null
                httpGet: {port: steam}
  - from: "\n'\n"
    to: "\n' | kubectl replace --force -f -\n"

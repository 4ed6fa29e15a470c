description: You delayed the liveness probe instead of adding a startup probe.
breaks: [1]
replace:
  - from: |2
              startupProbe:
                httpGet:
                  path: __ALIVE__
                  port: __PORT__
                failureThreshold: 30
                periodSeconds: 5
    to: ""
  - from: "initialDelaySeconds: null"
    to: "initialDelaySeconds: 150"

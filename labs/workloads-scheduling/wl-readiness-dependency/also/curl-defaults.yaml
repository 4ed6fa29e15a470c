description: Uses curl with the Service's full DNS name, and keeps the default timing of the probe.
replace:
  - from: |-
      wget -qO- -T 2 http://__BACK__:__PORT__
                periodSeconds: 5
                timeoutSeconds: 3
    to: curl -fs __BACK__.theater.svc.cluster.local:__PORT__

description: You also added a liveness probe, which restarts the container during an outage.
breaks: [constraints]
before: kubectl scale deployment __BACK__ -n theater --replicas=1
replace:
  - {from: "sleep 15\n", to: ""}
  - {from: "kubectl rollout status deployment box-office -n theater --timeout=1m\n", to: ""}
after: |
  kubectl patch deployment box-office -n theater --patch '
  spec:
    template:
      spec:
        containers:
          - name: box-office
            livenessProbe:
              exec:
                command: [wget, -q, -T, "2", -O, /dev/null, "http://__BACK__:__PORT__"]
              periodSeconds: 5
              timeoutSeconds: 3
  '

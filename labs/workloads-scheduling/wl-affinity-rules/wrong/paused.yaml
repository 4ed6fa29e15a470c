description: You left the Deployments paused, so their Pods do not get the new rules.
breaks: [3]
before: kubectl rollout pause deployment previewer renderer -n studio

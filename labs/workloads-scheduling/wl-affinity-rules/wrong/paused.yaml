description: You left renderer paused, so its Pods do not get the new rules.
breaks: [3]
before: kubectl rollout pause deployment renderer -n studio

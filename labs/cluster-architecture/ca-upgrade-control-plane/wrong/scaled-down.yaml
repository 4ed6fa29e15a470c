description: You stopped the application for the duration of the upgrade.
breaks: [constraints]
before: kubectl scale deployment grinder -n mill --replicas=0
after: kubectl scale deployment grinder -n mill --replicas=2

description: You labeled the PVC, although it must not be modified.
breaks: [constraints]
after: kubectl label pvc __CLAIM__ -n __SPACE__ disk=fast

description: You changed a setting of another PersistentVolume.
breaks: [constraints]
after: |
  kubectl patch pv safe-a -p '{"spec":{"accessModes":["ReadWriteMany"]}}'

description: You changed a setting of another PersistentVolume.
after: |
  kubectl patch pv safe-a -p '{"spec":{"accessModes":["ReadWriteMany"]}}'

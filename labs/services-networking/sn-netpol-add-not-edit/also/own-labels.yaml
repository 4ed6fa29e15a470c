description: Selects the namespaces by custom labels.
before: |
  kubectl label namespace __AUDIT__ scans=yes
  kubectl label namespace __NS__ scanned=yes
replace:
  - from: 'kubernetes.io/metadata.name: __AUDIT__'
    to: "scans: 'yes'"
  - from: 'kubernetes.io/metadata.name: __NS__'
    to: "scanned: 'yes'"

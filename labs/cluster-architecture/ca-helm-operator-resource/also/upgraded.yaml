description: Installs the newest chart without adding the repository, and then changes the version and the store.
replace:
  - from: |-
      helm repo add lab http://charts.lab:8080
      helm install __RELEASE__ lab/keeper --version __VERSION__ -n keeper-system --create-namespace --wait
    to: |-
      kubectl create namespace keeper-system
      helm install __RELEASE__ keeper --repo http://charts.lab:8080 -n keeper-system
      helm upgrade __RELEASE__ keeper --repo http://charts.lab:8080 -n keeper-system --version __VERSION__
  - from: "  seal: __SEAL__\n"
    to: ""
after: kubectl patch vaultlet payroll -n __NS__ --type=merge -p '{"spec":{"seal":"__SEAL__"}}'

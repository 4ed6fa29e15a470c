description: You applied the CRD and the RBAC rules, but not the operator's Deployment.
breaks: [1]
replace:
  - from: apply -f operator
    to: apply -f operator/1-crd.yaml -f operator/2-rights.yaml

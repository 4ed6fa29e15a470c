description: You changed the validation of the CRD.
breaks: [constraints]
before: "sed -i 's/maximum: 5/maximum: 9/' operator/1-crd.yaml"

# Create the CustomResourceDefinition
# Its name must be `PLURAL.GROUP`. A `required` list goes next to the `properties` that it refers to. Search the same page for `enum`, `minimum` and `subresources`.
#docs Create a CustomResourceDefinition
#docs Additional printer columns
kubectl apply -f - <<'EOF'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: beacons.coast.example.com
spec:
  group: coast.example.com
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        required:
        - spec
        properties:
          spec:
            type: object
            required:
            - color
            properties:
              color:
                type: string
                enum:
                - __COLOR__
                - green
                - white
              range:
                type: integer
                minimum: 1
                maximum: __MOST__
          status:
            type: object
            x-kubernetes-preserve-unknown-fields: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Color
      type: string
      jsonPath: .spec.color
  scope: Namespaced
  names:
    plural: beacons
    singular: beacon
    kind: Beacon
    shortNames:
    - __SHORT__
EOF
kubectl wait crd beacons.coast.example.com --for=condition=Established

# Create the Beacon
# Its `apiVersion` is the group and the version of the CRD.
kubectl apply -f - <<'EOF'
apiVersion: coast.example.com/v1
kind: Beacon
metadata:
  name: __NAME__
  namespace: __SPACE__
spec:
  color: __COLOR__
  range: 12
EOF

# Verify the short name, the column and the schema
# `explain` shows the required fields and the allowed values. Read the scope, the range and the status in the CRD.
kubectl get __SHORT__ -n __SPACE__
kubectl explain beacon.spec
#> color|enum|range
kubectl get crd beacons.coast.example.com -o yaml | grep -E ' (scope|m..imum|x-\S+|subresources):'

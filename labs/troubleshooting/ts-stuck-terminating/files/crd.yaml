apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: booths.fairground.example
spec:
  group: fairground.example
  scope: Namespaced
  names: {kind: Booth, plural: booths}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}

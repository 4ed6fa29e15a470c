apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: __NAMESPACED__.studio.example.com
spec:
  group: studio.example.com
  scope: Namespaced
  names: {plural: __NAMESPACED__, kind: __NAMESPACEDKIND__}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: __GLOBAL__.studio.example.com
spec:
  group: studio.example.com
  scope: Cluster
  names: {plural: __GLOBAL__, kind: __GLOBALKIND__}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object}

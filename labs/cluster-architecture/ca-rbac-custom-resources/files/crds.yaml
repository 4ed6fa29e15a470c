apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: indices.archive.example
  labels: {operator: archive}
spec:
  group: archive.example
  scope: Namespaced
  names: {kind: Index, plural: indices}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: indices.__SEARCH__.folio.example
  labels: {operator: folio}
spec:
  group: __SEARCH__.folio.example
  scope: Namespaced
  names: {kind: Index, plural: indices}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: indexpolicies.__SEARCH__.folio.example
  labels: {operator: folio}
spec:
  group: __SEARCH__.folio.example
  scope: Namespaced
  names: {kind: IndexPolicy, plural: indexpolicies}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: corpora.__STORE__.folio.example
  labels: {operator: folio}
spec:
  group: __STORE__.folio.example
  scope: Namespaced
  names: {kind: Corpus, plural: corpora}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: corpusexports.__STORE__.folio.example
  labels: {operator: folio}
spec:
  group: __STORE__.folio.example
  scope: Namespaced
  names: {kind: CorpusExport, plural: corpusexports}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}

apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: __MUTATING__
webhooks:
  - name: defaults.__ADDON__.example
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig:
      service: {namespace: __ADDON__-system, name: __ADDON__-webhook}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, kube-node-lease]}
    rules:
      - {apiGroups: ['', apps, batch], apiVersions: ['*'], operations: [CREATE, UPDATE], resources: ['*', deployments/scale], scope: Namespaced}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: __VALIDATING__
webhooks:
  - name: rules.__ADDON__.example
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig:
      service: {namespace: __ADDON__-system, name: __ADDON__-webhook}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, kube-node-lease]}
    rules:
      - {apiGroups: ['', apps, batch], apiVersions: ['*'], operations: [CREATE, UPDATE], resources: ['*', deployments/scale], scope: Namespaced}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: __OTHER__
  labels: {app.kubernetes.io/name: signpost}
webhooks:
  - name: ingresses.signpost.example
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    clientConfig:
      url: https://signpost.example/validate
    rules:
      - {apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [ingresses]}

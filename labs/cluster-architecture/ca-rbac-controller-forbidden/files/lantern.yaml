apiVersion: v1
kind: Namespace
metadata:
  name: lantern
---
apiVersion: v1
kind: Namespace
metadata:
  name: __NS__
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: trimmer
  namespace: lantern
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: trimmer
  namespace: lantern
spec:
  selector:
    matchLabels: {app: trimmer}
  template:
    metadata:
      labels: {app: trimmer}
    spec:
      serviceAccountName: trimmer
      terminationGracePeriodSeconds: 1
      containers:
        - name: trimmer
          image: alpine/kubectl:__K8S_VERSION__
          command:
            - sh
            - -c
            - |
              while sleep 15; do
                kubectl annotate pods --all -n __NS__ __MARK__=yes --overwrite --field-manager=trimmer
              done
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: display
  namespace: lantern
spec:
  selector:
    matchLabels: {app: display}
  template:
    metadata:
      labels: {app: display}
    spec:
      serviceAccountName: trimmer
      containers:
        - name: display
          image: nginx:1.29
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: candle
  namespace: __NS__
spec:
  replicas: 2
  selector:
    matchLabels: {app: candle}
  template:
    metadata:
      labels: {app: candle}
    spec:
      containers:
        - name: candle
          image: nginx:1.29

# You marked the Secret as optional, so the Pods start without the variable.
#breaks 2, constraints
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[
  {"op":"replace","path":"/spec/template/spec/containers/0/image","value":"nginx:__VERSION__"},
  {"op":"add","path":"/spec/template/spec/containers/0/env/0/valueFrom/secretKeyRef/optional","value":true}]'
kubectl rollout status deployment __APP__ -n __NS__ --timeout=3m

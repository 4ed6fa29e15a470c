# You created the IngressClass for a controller that does not exist.
kubectl apply -f - <<'EOF'
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: __CLASS__
spec:
  controller: example.com/ingress
EOF
kubectl patch service coffee -n bar -p '{"spec":{"selector":{"app":"coffee"}}}'
kubectl patch ingress coffee -n bar --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port/number","value":8080}]'

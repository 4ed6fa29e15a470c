# You hid the 404 response with an additional catch-all Ingress.
kubectl create ingress all -n bar --class=edge --default-backend=tea:8080
kubectl patch service coffee -n bar -p '{"spec":{"selector":{"app":"coffee"}}}'
kubectl patch ingress coffee -n bar --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port/number","value":8080}]'

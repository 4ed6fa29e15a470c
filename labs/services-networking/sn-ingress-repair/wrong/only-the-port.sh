# You fixed the port, but the Service still has no endpoints.
kubectl patch ingress tea -n bar -p '{"spec":{"ingressClassName":"edge"}}'
kubectl patch ingress coffee -n bar --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port/number","value":8080}]'

# Find out why tea.lab returns 404
# A 404 suggests that the controller has no rule for the host. The Ingress `tea` names a class that does not exist.
kubectl get ingresses -n bar
#> (CLASS|HOSTS)
kubectl get ingressclasses
#> (CONTROLLER)

# Find out why coffee.lab returns 503
# A 503 means that the rule has no endpoints. The Ingress uses port __PORT__ instead of 8080, and the Service's selector does not match the Pods.
kubectl describe ingress coffee -n bar
#> coffee:__PORT__
kubectl describe service coffee -n bar
#> ^(?:Selector|Port|Endpoints):
kubectl get pods -n bar -L app
#> (APP)

# Correct the class of tea
kubectl patch ingress tea -n bar -p '{"spec":{"ingressClassName":"edge"}}'

# Correct the port and the selector of coffee
kubectl patch ingress coffee -n bar --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port/number","value":8080}]'
kubectl set selector service coffee -n bar app=coffee

# Verify both hosts
sleep 10
kubectl get services -n ingress-nginx
#> (LoadBalancer) +\S+ +(\S+)
address=$(kubectl get service ingress-nginx-controller -n ingress-nginx -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
curl -s --resolve tea.lab:80:$address http://tea.lab
#> cup of tea
curl -s --resolve coffee.lab:80:$address http://coffee.lab
#> cup of coffee

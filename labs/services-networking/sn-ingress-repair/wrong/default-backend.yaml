description: You hid the 404 response with an additional catch-all Ingress.
breaks: [constraints]
replace:
  - from: kubectl patch ingress tea -n bar -p '{"spec":{"ingressClassName":"edge"}}'
    to: kubectl create ingress all -n bar --class=edge --default-backend=tea:8080

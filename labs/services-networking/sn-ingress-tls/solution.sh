# Create the TLS Secret
# It must be in the namespace of the Ingress.
kubectl create secret tls __SECRET__ -n __NS__ --cert=star.crt --key=star.key

# Add the TLS entry to the Ingress
#docs TLS
kubectl patch ingress reader -n __NS__ -p '{"spec":{"tls":[{"hosts":["__HOST__"],"secretName":"__SECRET__"}]}}'

# Add the annotation
kubectl annotate ingress reader -n __NS__ edge.example/force-https=true

# Verify the Secret and the Ingress
# The type must be `kubernetes.io/tls`, the TLS line must name the host, and the backend must have endpoints.
kubectl get secret __SECRET__ -n __NS__
kubectl describe ingress reader -n __NS__
#> ^TLS:|terminates|force-https:
#> ^ +/

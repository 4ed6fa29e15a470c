# Create the Ingress
# A rule has the form `HOST/PATH=SERVICE:PORT`. The `*` after the path sets `pathType: Prefix`; without it, the type is `Exact`.
kubectl create ingress __NAME__ -n __NS__ --class=__CLASS__ \
  --rule='__HOST__/tea*=tea:__TEA__' --rule='__HOST__/coffee*=coffee:__COFFEE__'

# Verify the class, the backends and the path types
# The Pod addresses in parentheses show that each Service and port exists.
kubectl describe ingress __NAME__ -n __NS__
#> ^Ingress Class|Host +Path|__HOST__|/tea|/coffee
kubectl get ingress __NAME__ -n __NS__ -o yaml | grep pathType

# The rules have no host, so they match any host.
#breaks 2, 3, constraints
kubectl create ingress __NAME__ -n __NS__ --class=__CLASS__ --rule='/tea*=tea:__TEA__' --rule='/coffee*=coffee:__COFFEE__'

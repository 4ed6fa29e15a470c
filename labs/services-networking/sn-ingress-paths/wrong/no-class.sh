# The Ingress has no class, so no controller handles it.
#breaks 1
kubectl create ingress __NAME__ -n __NS__ --rule='__HOST__/tea*=tea:__TEA__' --rule='__HOST__/coffee*=coffee:__COFFEE__'

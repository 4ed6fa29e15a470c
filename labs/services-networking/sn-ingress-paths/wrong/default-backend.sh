# A default backend sends every path of every host to tea.
#breaks 2, 3
kubectl create ingress __NAME__ -n __NS__ --class=__CLASS__ --default-backend=tea:__TEA__

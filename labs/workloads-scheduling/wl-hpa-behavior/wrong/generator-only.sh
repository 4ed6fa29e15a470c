# The scale-down behavior has its defaults.
#breaks 3, 4
kubectl autoscale deployment __APP__ -n __NS__ --min=2 --max=__MAX__ --cpu=__TARGET__%

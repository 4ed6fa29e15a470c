# The Service works, but refers to the port by number.
#breaks 1, 2
kubectl patch service __APP__ -n __NS__ -p '{"spec":{"ports":[{"port":80,"targetPort":__WEB__}]}}'

# You copied the value into the Deployment.
#breaks 2, constraints
kubectl set env deployment __APP__ -n __NS__ __ENV__=__PIER__

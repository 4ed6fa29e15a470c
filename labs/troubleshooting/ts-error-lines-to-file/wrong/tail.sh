# You searched only the end of the log.
#breaks 1
kubectl logs -n __NS__ __POD__ -c __CHECKER__ --tail=500 | grep '__CODE__' > failures.log

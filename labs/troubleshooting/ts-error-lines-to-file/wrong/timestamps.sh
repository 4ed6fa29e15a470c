# You used --timestamps, which changes each line of the log.
#breaks 1
kubectl logs -n __NS__ __POD__ -c __CHECKER__ --timestamps | grep '__CODE__' > failures.log

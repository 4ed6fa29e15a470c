# Each line has an added timestamp, as with --timestamps.
#breaks 1
kubectl logs -n __NS__ __POD__ -c __CHECKER__ --timestamps | grep '__CODE__' > failures.log

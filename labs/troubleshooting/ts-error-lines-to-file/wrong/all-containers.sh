# You included lines from the other containers.
#breaks 1
kubectl logs -n __NS__ __POD__ --all-containers | grep '__CODE__' > failures.log

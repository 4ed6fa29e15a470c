# The lines are from the first container, which kubectl shows unless -c names another one.
#breaks 1
kubectl logs -n __NS__ __POD__ | grep '__CODE__' > failures.log

# You omitted -c, so kubectl shows the first container.
#breaks 1
kubectl logs -n __NS__ __POD__ | grep '__CODE__' > failures.log

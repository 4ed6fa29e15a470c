# The file has only matches from the last 10 lines, which is all that kubectl shows with a selector.
#breaks 1
kubectl logs -n __NS__ -l app=__POD__ -c __CHECKER__ | grep '__CODE__' > failures.log

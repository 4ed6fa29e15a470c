# You used a selector, with which kubectl shows only the last 10 lines.
#breaks 1
kubectl logs -n __NS__ -l app=__POD__ -c __CHECKER__ | grep '__CODE__' > failures.log

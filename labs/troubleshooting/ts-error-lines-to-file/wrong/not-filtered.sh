# You saved the whole log instead of only the matching lines.
#breaks 1
kubectl logs -n __NS__ __POD__ -c __CHECKER__ > failures.log

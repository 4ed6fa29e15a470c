description: You deleted the Service of another release.
after: kubectl delete service stall-2 -n fruit

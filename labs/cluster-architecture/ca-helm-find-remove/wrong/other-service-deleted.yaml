description: You deleted the Service of another release.
breaks: [constraints]
after: kubectl delete service stall-2 -n fruit

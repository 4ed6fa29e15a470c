description: "Proof only: the destination of the request is deleted."
breaks: [2]
after: kubectl delete service __SERVICE__ -n __MINE__

description: "Proof only: the backend of the route is deleted."
breaks: [3]
after: kubectl delete service stock -n store

description: You also deleted metrics-server, which is another add-on.
breaks: [constraints]
after: kubectl delete deployment metrics-server -n kube-system

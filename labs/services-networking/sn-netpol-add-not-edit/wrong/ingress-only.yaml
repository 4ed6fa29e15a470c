description: You allowed ingress to the server, but egress from the client is still denied.
breaks: [1]
after: kubectl delete networkpolicy let-__SCANNER__-out -n __AUDIT__

# You replaced the default search domains, so Services in the Pod's own namespace no longer resolve.
#breaks 1, 2
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"dnsPolicy":"None","dnsConfig":{"nameservers":["10.96.0.10"],"searches":["__FAR__.svc.cluster.local"],"options":[{"name":"ndots","value":"__NDOTS__"}]}}}}}'

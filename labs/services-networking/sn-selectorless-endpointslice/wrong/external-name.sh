# You used an ExternalName Service with an IP address.
#breaks 1, constraints
kubectl create service externalname __NAME__ -n __NS__ --external-name=__A__ --tcp=__PORT__:443

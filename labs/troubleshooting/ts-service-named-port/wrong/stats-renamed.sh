# You changed the number of the stats port instead of adding a port.
#breaks 1, 2, constraints
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/ports/0/containerPort","value":__WEB__}]'

# You named the Service's port instead of the container's port.
#breaks 1
kubectl patch service __APP__ -n __NS__ --type=json -p '[{"op":"add","path":"/spec/ports/0/name","value":"__NAME__"},{"op":"replace","path":"/spec/ports/0/targetPort","value":"__NAME__"}]'

# You removed the limit, so the LimitRange applies its default, which is just as low.
#breaks 2
kubectl patch deployment __APP__ -n __NS__ --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/resources"}]'

# You replaced the command, so the container stays up but no longer runs the application.
#breaks 2, constraints
kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"template":{"spec":{"containers":[{"name":"__APP__","command":["sleep","1d"]}]}}}}'

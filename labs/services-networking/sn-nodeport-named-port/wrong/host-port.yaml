description: You also set hostPort on the container, but a node port belongs in the Service.
breaks: [constraints]
after: kubectl patch deployment __APP__ -n __NS__ --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/ports/0/hostPort","value":__NODE__}]'

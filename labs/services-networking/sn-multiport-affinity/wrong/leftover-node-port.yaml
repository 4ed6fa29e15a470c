description: You left a second Service behind, which exposes the Pods on a node port.
breaks: [constraints]
after: kubectl expose deployment __APP__ -n __NS__ --name=trial --type=NodePort --port=80 --target-port=__PAGE__

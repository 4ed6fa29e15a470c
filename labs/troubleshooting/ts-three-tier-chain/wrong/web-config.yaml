description: You also modified a ConfigMap other than that of api.
breaks: [constraints]
after: kubectl patch configmap web-config -n __NS__ -p '{"data":{"note":"fixed"}}'

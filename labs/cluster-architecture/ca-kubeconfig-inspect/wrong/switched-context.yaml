description: You switched the context with use-context, which modifies the file.
breaks: [constraints]
after: kubectl config use-context __CONTEXT__ --kubeconfig vineyard.conf

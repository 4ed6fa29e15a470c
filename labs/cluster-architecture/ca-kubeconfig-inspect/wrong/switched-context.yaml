description: The file has another current context. use-context modifies the file.
breaks: [constraints]
after: kubectl config use-context __CONTEXT__ --kubeconfig vineyard.conf

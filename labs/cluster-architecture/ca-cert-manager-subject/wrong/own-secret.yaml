description: You created the Secret first, although cert-manager creates it.
breaks: [constraints]
before: kubectl create secret generic __NAME__-tls -n __SPACE__

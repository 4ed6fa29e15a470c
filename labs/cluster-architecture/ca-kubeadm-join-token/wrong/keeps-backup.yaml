description: You kept a copy of the abandoned cluster's certificates and keys on the node.
breaks: [1]
before: ssh __NODE__ sudo cp -r /etc/kubernetes /etc/kubernetes.old

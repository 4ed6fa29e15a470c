description: You kept a copy of the abandoned cluster's certificates and keys on the node.
before: ssh __NODE__ sudo cp -r /etc/kubernetes /etc/kubernetes.old

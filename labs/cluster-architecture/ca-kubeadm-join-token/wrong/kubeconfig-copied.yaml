description: You left a copy of the admin kubeconfig on the node.
breaks: [constraints]
after: ssh controlplane sudo cat /etc/kubernetes/admin.conf | ssh __NODE__ 'cat > admin.conf'

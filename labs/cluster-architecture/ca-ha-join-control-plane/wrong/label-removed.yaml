description: You removed the control plane label from the new node.
breaks: [constraints]
after: kubectl label node __NODE__ node-role.kubernetes.io/control-plane-

description: You removed the taint of the control plane node, so a Pending Pod is scheduled there.
breaks: [1, constraints]
after: kubectl taint node controlplane node-role.kubernetes.io/control-plane-

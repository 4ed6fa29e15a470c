description: You cordoned the control plane node by mistake, and left it unschedulable.
breaks: [constraints]
after: kubectl cordon controlplane

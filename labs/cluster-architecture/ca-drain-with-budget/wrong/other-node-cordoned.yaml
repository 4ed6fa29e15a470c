description: You cordoned the control plane node by mistake, and left it unschedulable.
after: kubectl cordon controlplane

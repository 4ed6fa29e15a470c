description: You deleted the DaemonSet instead of its Pod.
breaks: [3]
after: kubectl delete daemonset __APP__ -n __NS__

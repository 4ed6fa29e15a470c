description: You also set resources on a Deployment whose Pods would be evicted first.
breaks: [constraints]
after: kubectl set resources deployment __UNSET__ -n __NS__ --limits=cpu=20m,memory=32Mi

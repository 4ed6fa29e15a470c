description: You labeled a Deployment, although the Deployments must not be modified.
breaks: [constraints]
after: kubectl label deployment maps -n __NS__ checked=true

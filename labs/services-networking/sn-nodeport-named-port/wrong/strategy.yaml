description: You also changed the strategy of the Deployment, which must stay as it was.
breaks: [constraints]
after: kubectl patch deployment __APP__ -n __NS__ -p '{"spec":{"minReadySeconds":5}}'

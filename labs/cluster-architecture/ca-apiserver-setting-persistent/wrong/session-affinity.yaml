description: You also changed the session affinity of the Service, which must stay as it was.
breaks: [constraints]
after: kubectl patch service lamps -n signals -p '{"spec":{"sessionAffinity":"ClientIP"}}'

description: You used the selector of one Deployment, which misses the Pod of the other.
breaks: [1]
replace:
  - from: create service clusterip __APP__ -n gallery --tcp=__PORT__:__TARGET__
    to: expose deployment __APP__ -n gallery --port=__PORT__ --target-port=__TARGET__

description: Sets the limits for all containers with the name "*", and overrides them for one.
replace:
  - from: "containerName: controller"
    to: |-
      containerName: "*"
            controlledResources: [cpu, memory]
  - from: 'cpu: "1"'
    to: "cpu: 1000m"

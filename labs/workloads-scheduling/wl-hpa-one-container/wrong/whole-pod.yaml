description: You measured the whole Pod, in which one container has no CPU request.
breaks: [2]
replace:
  - from: |2
        metrics:
        - containerResource:
            name: cpu
            container: encoder
            target:
              averageUtilization: __TARGET__
              type: Utilization
          type: ContainerResource
    to: ""

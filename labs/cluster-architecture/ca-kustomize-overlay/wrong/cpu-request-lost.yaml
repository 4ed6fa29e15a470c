description: Your patch replaced all resources of the container, and dropped its CPU request.
breaks: [1]
replace:
  - from: |-
      resources/limits/memory
              value: __LIMIT__
    to: |-
      resources
              value: {limits: {memory: __LIMIT__}, requests: {memory: 16Mi}}

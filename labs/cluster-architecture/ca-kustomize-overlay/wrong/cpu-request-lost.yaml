description: The container has lost its CPU request, as when a patch replaces all of its resources.
breaks: [1]
replace:
  - from: |-
      resources/limits/memory
              value: __LIMIT__
    to: |-
      resources
              value: {limits: {memory: __LIMIT__}, requests: {memory: 16Mi}}

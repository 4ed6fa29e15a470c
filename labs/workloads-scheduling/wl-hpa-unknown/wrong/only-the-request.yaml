description: The scale target still names a Deployment that does not exist.
breaks: [1]
replace:
  - from: |
      kubectl patch hpa __APP__ -n __NS__ --type=merge -p '{"spec":{"scaleTargetRef":{"name":"__APP__"}}}'
    to: ""

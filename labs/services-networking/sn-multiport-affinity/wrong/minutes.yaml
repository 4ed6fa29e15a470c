description: The timeout is in minutes instead of seconds, and the type of the Service is NodePort.
breaks: [3, constraints]
replace:
  - from: '--session-affinity'
    to: '--type=NodePort --session-affinity'
  - from: '$((__MINUTES__ * 60))'
    to: __MINUTES__

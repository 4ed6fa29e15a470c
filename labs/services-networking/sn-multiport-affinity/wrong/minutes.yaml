description: You gave the timeout in minutes instead of seconds, and used a NodePort Service.
breaks: [3, constraints]
replace:
  - from: '--session-affinity'
    to: '--type=NodePort --session-affinity'
  - from: '$((__MINUTES__ * 60))'
    to: __MINUTES__

description: You fixed the port, but the Service still has no endpoints.
breaks: [1]
replace:
  - from: "kubectl set selector service coffee -n bar app=coffee\n"
    to: ''

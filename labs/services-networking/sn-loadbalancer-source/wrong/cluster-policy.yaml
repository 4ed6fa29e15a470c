description: The Service has the default traffic policy, which replaces the source IP address.
breaks: [2]
replace:
  - from: "kubectl patch service kiosk-lb -n square -p '{\"spec\":{\"externalTrafficPolicy\":\"Local\"}}'\n"
    to: ''

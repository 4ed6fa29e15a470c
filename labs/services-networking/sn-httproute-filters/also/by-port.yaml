description: Selects each listener by its port instead of by sectionName.
replace:
  - from: "sectionName: http\n"
    to: "port: 80\n  hostnames: [museum.lab]\n"
  - from: "sectionName: https\n"
    to: "port: 443\n  hostnames: [museum.lab]\n"
  - from: 'scheme: https'
    to: "scheme: https\n        port: 443"

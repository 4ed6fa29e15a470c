description: Selects the listener by its port.
replace:
  - from: 'sectionName: https'
    to: 'port: 443'
    all: true

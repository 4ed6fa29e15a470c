description: A backend Service has no port.
breaks: [2]
replace:
  - from: "name: menu\n      port: 8080"
    to: 'name: menu'

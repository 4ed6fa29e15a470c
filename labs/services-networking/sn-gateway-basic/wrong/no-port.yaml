description: You omitted the port of a backend Service.
breaks: [2]
replace:
  - from: "name: menu\n      port: 8080"
    to: 'name: menu'

description: You corrected the port in one of the other files, although the files must not be edited.
breaks: [constraints]
after: |
  sed -i 's/port: 80$/port: 8080/' __PORTED__.yaml

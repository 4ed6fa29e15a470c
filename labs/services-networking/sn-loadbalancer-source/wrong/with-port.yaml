description: You wrote the port as well as the address.
breaks: [3]
replace:
  - from: echo $address
    to: echo $address:80

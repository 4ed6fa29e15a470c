description: You did not exclude the forbidden address.
breaks: [1]
replace:
  - from: "        except:\n        - __NET__.__BAD__/32\n"
    to: ''

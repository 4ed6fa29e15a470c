description: You redirected only GET requests.
breaks: [1]
replace:
  - from: '- filters:'
    to: "- matches: [{method: GET}]\n    filters:"

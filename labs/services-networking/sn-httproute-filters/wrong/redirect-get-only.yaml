description: You redirected only GET requests.
replace:
  - from: '- filters:'
    to: "- matches: [{method: GET}]\n    filters:"

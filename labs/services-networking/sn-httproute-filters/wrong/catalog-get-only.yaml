description: You sent only GET requests to catalog.
breaks: [2]
replace:
  - from: '- path:'
    to: "- method: GET\n      path:"

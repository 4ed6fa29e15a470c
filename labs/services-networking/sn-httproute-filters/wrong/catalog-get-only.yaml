description: You sent only GET requests to catalog.
replace:
  - from: '- path:'
    to: "- method: GET\n      path:"

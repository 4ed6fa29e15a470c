description: You added the header match to the weighted rule, so all other requests get a 404 response.
breaks: [1, 2]
replace:
  - from: "    - name: till-v2\n      port: 8080\n  - backendRefs:\n"
    to: ''

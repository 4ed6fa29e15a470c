description: Puts the weighted rule first and multiplies the weights by ten, since only their ratio matters.
replace:
  - from: "  - backendRefs:\n    - name: till-v1\n      port: 8080\n      weight: __REST__\n    - name: till-v2\n      port: 8080\n      weight: __SHARE__\n"
    to: ''
  - from: "  rules:\n"
    to: "  rules:\n  - backendRefs: [{name: till-v1, port: 8080, weight: __REST__0}, {name: till-v2, port: 8080, weight: __SHARE__0}]\n"

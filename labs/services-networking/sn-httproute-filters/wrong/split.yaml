description: You split the traffic instead of mirroring it.
breaks: [3]
replace:
  - from: "    - type: RequestMirror\n      requestMirror:\n        backendRef:\n          name: catalog-next\n          port: 80\n"
    to: ''
  - from: "- name: catalog\n      port: 80"
    to: "- name: catalog\n      port: 80\n    - {name: catalog-next, port: 80}"

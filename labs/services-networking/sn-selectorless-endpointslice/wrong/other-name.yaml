description: The port names of the Service and the EndpointSlice differ.
breaks: [2]
replace:
  - from: "\n- name: https"
    to: "\n- name: api"

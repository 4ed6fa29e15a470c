description: The port names of the Service and the EndpointSlice differ.
replace:
  - from: "\n- name: https"
    to: "\n- name: api"

description: You named the wrong Gateway, so the route is created but never attaches.
replace:
  - from: '- name: bistro-gw'
    to: '- name: bistro'

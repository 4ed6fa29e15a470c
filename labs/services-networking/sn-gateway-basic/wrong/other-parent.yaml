description: You named the wrong Gateway, so the route is created but never attaches.
breaks: [2]
replace:
  - from: '- name: bistro-gw'
    to: '- name: bistro'

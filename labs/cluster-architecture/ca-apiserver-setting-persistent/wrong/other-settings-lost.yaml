description: You dropped the Pod subnet from kubeadm-config.
breaks: [constraints]
replace:
  - from: "value: 30000-__LAST__/"
    to: "value: 30000-__LAST__/; /podSubnet/d"

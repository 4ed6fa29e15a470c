description: You recreated the Pod with a different image.
breaks: [constraints]
replace:
  - from: "'s/dnsPolicy"
    to: "'s/busybox:1.37/busybox:1.36/; s/dnsPolicy"

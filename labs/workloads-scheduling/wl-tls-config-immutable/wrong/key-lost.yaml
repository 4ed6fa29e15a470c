description: You recreated the ConfigMap without its key owner.
breaks: [constraints]
replace:
  - from: TLSv1.3;/
    to: TLSv1.3;/; /^  owner:/d

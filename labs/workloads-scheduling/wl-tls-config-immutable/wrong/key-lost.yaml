description: You recreated the ConfigMap without its key owner.
replace:
  - from: TLSv1.3;/
    to: TLSv1.3;/; /^  owner:/d

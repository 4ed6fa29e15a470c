description: The new ConfigMap is not immutable.
breaks: [2]
replace:
  - from: TLSv1.3;/
    to: TLSv1.3;/; /^immutable/d

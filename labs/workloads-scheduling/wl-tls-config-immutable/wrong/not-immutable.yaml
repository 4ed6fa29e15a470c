description: The new ConfigMap is not immutable.
replace:
  - from: TLSv1.3;/
    to: TLSv1.3;/; /^immutable/d

description: You saved the documentation of the whole spec instead of the one field.
breaks: [1]
replace:
  - from: certificate.spec.subject
    to: certificate.spec --recursive

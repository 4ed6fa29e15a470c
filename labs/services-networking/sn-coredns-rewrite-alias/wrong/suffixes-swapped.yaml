description: You swapped the two suffixes of the rewrite rule.
breaks: [1, constraints]
replace:
  - from: '.svc.__OLD__ .svc.cluster.local'
    to: '.svc.cluster.local .svc.__OLD__'

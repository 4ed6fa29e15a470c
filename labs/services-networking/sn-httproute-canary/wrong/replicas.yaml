description: You scaled a Deployment instead of setting weights.
breaks: [2, constraints]
before: kubectl scale -n market deployment till-v1 --replicas=9
replace:
  - from: "      weight: __REST__\n"
    to: ''
  - from: "      weight: __SHARE__\n"
    to: ''

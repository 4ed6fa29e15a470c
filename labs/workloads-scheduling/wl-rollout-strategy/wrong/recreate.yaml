description: You used the Recreate strategy, which deletes all old Pods first.
breaks: [1, constraints]
replace:
  - from: '"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}'
    to: '"type":"Recreate","rollingUpdate":null'

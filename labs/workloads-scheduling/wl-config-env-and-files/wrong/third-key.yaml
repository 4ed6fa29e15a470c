description: You also put the password file in the ConfigMap.
breaks: [1]
replace:
  - from: --from-file=oven.properties
    to: --from-file=oven.properties --from-file=pantry.pass

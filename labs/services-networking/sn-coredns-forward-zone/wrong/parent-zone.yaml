description: You forwarded all of .internal, which includes other zones.
breaks: [constraints]
replace:
  - from: __ZONE__:53
    to: internal:53

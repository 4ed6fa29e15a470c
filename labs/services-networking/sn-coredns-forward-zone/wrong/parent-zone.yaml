description: You forwarded all of .internal, which includes other zones.
replace:
  - from: __ZONE__:53
    to: internal:53

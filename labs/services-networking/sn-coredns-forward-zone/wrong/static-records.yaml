description: You copied the current records into the Corefile instead of forwarding the zone.
breaks: [2]
replace:
  - from: s/^    \.:53 {/    __ZONE__:53 {\n        errors\n        cache 30\n        forward . 10.96.8.53\n    }\n&/
    to: s/^        ready/&\n        hosts {\n           172.30.40.11 ramp.__ZONE__\n           172.30.40.12 scale.__ZONE__\n           fallthrough\n        }/

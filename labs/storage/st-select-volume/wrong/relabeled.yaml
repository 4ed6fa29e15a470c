description: You set the label on every volume.
breaks: [constraints]
before: kubectl label pv --all tier=__TIER__ --overwrite

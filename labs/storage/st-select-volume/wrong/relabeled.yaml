description: You set the label on every volume.
before: kubectl label pv --all tier=__TIER__ --overwrite

description: You matched only the exact path, not the paths below it.
replace:
  - from: PathPrefix
    to: Exact

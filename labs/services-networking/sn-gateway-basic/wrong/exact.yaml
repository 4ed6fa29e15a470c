description: The route matches only the exact path, not the paths below it.
breaks: [2]
replace:
  - from: PathPrefix
    to: Exact

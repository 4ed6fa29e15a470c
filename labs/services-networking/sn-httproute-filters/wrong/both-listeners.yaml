description: The route has no sectionName, so the catalog is also served over plain HTTP.
breaks: [1]
replace:
  - from: "    sectionName: https\n"
    to: ''

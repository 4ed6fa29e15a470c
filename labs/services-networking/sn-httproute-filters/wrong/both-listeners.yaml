description: You omitted sectionName, so the catalog is also served over plain HTTP.
replace:
  - from: "    sectionName: https\n"
    to: ''

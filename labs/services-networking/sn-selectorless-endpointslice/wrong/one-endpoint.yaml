description: You put both addresses in one endpoint, where only the first is used.
breaks: [2]
replace:
  - from: "- addresses:\n  - __B__"
    to: '  - __B__'

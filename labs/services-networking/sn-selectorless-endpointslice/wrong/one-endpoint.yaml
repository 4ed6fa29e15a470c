description: You put both addresses in one endpoint, where only the first is used.
replace:
  - from: "- addresses:\n  - __B__"
    to: '  - __B__'

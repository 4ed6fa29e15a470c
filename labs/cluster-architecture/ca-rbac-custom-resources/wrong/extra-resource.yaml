description: The Role also allows reading a third kind of the operator.
breaks: [constraints]
replace:
  - from: "  - corpora"
    to: "  - corpora\n  - corpusexports"

description: You saved the whole log instead of the matching lines.
breaks: [2]
replace:
  - from: "| grep MISMATCH >"
    to: ">"

description: You sorted the memory column as text, in ascending order.
breaks: [2]
replace:
  - from: '--sort-by=memory'
    to: '--no-headers | sort -k 4'

description: You counted events instead of objects.
breaks: [2]
replace:
  - from: sort -u -k 1,2 warnings.txt | wc -l
    to: wc -l < warnings.txt

description: You counted events instead of objects.
replace:
  - from: sort -u -k 1,2 warnings.txt | wc -l
    to: wc -l < warnings.txt

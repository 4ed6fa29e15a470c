description: You did not delete the original Pod.
breaks: [2]
replace:
  - from: |
      kubectl delete pod sorter -n post-office
    to: ""

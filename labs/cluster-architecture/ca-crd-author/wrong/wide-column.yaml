description: You gave the column a priority, so kubectl get shows it only with -o wide.
breaks: [1]
replace:
  - from: .spec.color
    to: |-
      .spec.color
            priority: 1

description: No Pod has the label in the selectors.
breaks: [1, 2, 3]
replace:
  - from: "app: __APP__"
    to: "name: __APP__"
    all: true

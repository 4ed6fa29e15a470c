description: No Pod has the label in the selectors.
replace:
  - from: "app: __APP__"
    to: "name: __APP__"
    all: true

description: You swapped the target ports of the two Service ports.
breaks: [1, 2]
replace:
  - from: "targetPort: __FIGURES__\n  session"
    to: "targetPort: __PAGE__\n  session"
  - from: "targetPort: __PAGE__\n  - name"
    to: "targetPort: __FIGURES__\n  - name"

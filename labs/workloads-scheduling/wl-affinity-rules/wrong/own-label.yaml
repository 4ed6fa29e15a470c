description: You selected the Pods of previewer itself, which keeps them together on any node.
breaks: [1]
replace:
  - from: "app: frame-cache"
    to: "app: previewer"

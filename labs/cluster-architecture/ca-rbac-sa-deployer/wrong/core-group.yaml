description: You listed the resources under the core API group, to which they do not belong.
breaks: [2]
replace:
  - from: "daemonsets\n"
    to: |
      daemonsets --dry-run=client -o yaml | sed 's/- apps/- ""/' | kubectl apply -f -

description: The corrected StatefulSet reuses the PVC that was created from the first, wrong template.
breaks: [1]
replace:
  - from: "storage: __SIZE__"
    to: "storage: 50Mi"
  - from: "sleep 30\n"
    to: |
      sleep 30
      k get statefulset abacus -n __SPACE__ -o yaml | sed 's/storage: 50Mi/storage: __SIZE__/' | kubectl replace --force -f -
      sleep 30

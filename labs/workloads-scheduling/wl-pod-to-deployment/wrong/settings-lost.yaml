description: You recreated stamper without its labels, resource requests and other variables.
breaks: [3]
replace:
  - from: |-
      kubectl get pod stamper -n post-office -o yaml > stamper.yaml
      sed -i 's/value: economy/value: __RATE__/' stamper.yaml
      kubectl replace --force -f stamper.yaml
    to: |-
      kubectl delete pod stamper -n post-office
      kubectl run stamper -n post-office --image=nginx:1.29 --env=RATE=__RATE__

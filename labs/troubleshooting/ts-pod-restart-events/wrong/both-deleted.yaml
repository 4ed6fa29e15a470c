description: You deleted the second Pod instead of stopping its container.
breaks: [2, constraints]
replace:
  - from: ssh __SECOND__ 'sudo crictl stop $(sudo crictl ps -q --name __AGENT__)'
    to: "kubectl delete pod -n __NS__ $kept\nkept=$(kubectl get pods -n __NS__ --field-selector spec.nodeName=__SECOND__ -o jsonpath='{.items[0].metadata.name}')"

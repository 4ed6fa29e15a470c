description: 'Alternative: Run `kubectl delete servicecidr kubernetes --wait=false` before you create the Service. The old range then accepts no new allocations, while a finalizer protects its addresses. This is better when all future Services must use the new range.'
replace:
  - from: kubectl expose
    to: "kubectl delete servicecidr kubernetes --wait=false\nkubectl expose"
  - from: ' --cluster-ip=__NET__.0.80'
    to: ''
  - from: "ssh controlplane curl -sI __NET__.0.80\n"
    to: ''

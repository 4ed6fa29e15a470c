description: You did not delete the Deployment, so the old PVC stays in Terminating.
breaks: [2]
replace:
  - from: "kubectl delete deployment chronicle -n __OLD__\n"
    to: ""
  - from: delete pvc annals
    to: delete pvc annals --wait=false

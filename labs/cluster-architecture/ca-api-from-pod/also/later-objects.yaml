description: "Proof only: the saved response stays correct when objects are created afterward."
after: |
  kubectl create secret generic test -n __NS__
  kubectl create configmap test -n __NS__

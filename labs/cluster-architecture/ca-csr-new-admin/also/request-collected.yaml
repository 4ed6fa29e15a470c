description: "Proof only: the certificate stays valid after the approved request is garbage collected."
after: sleep 4200

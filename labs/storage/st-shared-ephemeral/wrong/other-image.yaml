description: "Proof only: mash has an image that does not exist."
breaks: [3]
after: |
  kubectl set image pod brewer -n __SPACE__ mash=busybox:0.0
  sleep 60

description: You printed the word on startup, and wrote the file with kubectl exec.
breaks: [3]
replace:
  - from: " > __MOUNT__/first.txt"
    to: ""
after: kubectl exec -n __SPACE__ miller -- sh -c 'echo __WORD__ > __MOUNT__/first.txt'

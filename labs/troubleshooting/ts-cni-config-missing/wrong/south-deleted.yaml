description: You deleted the Pod south, which no controller recreates.
breaks: [2]
after: kubectl delete pod south -n strait

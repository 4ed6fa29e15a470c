description: You also deleted a volume that is not needed.
breaks: [constraints]
after: kubectl delete pv safe-a

description: You also deleted a volume that is not needed.
after: kubectl delete pv safe-a

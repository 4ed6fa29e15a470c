description: You deleted the policy without a replacement, so the backups fail.
breaks: [2]
after: kubectl delete -f __RIGHT__.yaml

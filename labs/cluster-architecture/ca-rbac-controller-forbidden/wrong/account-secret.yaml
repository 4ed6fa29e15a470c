description: You modified another field of the ServiceAccount.
breaks: [constraints]
after: kubectl patch serviceaccount trimmer -n lantern -p '{"imagePullSecrets":[{"name":"registry"}]}'

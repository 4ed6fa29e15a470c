description: You handed over a copy of the admin kubeconfig that still contains the admin credentials.
before: kubectl config view --raw --minify --flatten > ines.conf

description: You edited a policy after applying the file.
breaks: [constraints]
after: kubectl patch networkpolicy __FITS__-in -n __BACK__ --type=json -p '[{"op":"remove","path":"/spec/ingress/0/ports"}]'

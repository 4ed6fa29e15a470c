description: You also bound the ClusterRole view.
breaks: [constraints]
after: kubectl create rolebinding view -n folio --clusterrole=view --serviceaccount=folio:__ACCOUNT__

description: You also bound the ClusterRole view.
after: kubectl create rolebinding view -n folio --clusterrole=view --serviceaccount=folio:__ACCOUNT__

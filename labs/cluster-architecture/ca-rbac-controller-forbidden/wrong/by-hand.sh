# You annotated the existing Pods manually, so new ones are not annotated.
#breaks 1, constraints
kubectl annotate pods --all -n __NS__ __MARK__=yes
kubectl create role trimmer -n __NS__ --verb=list,patch --resource=pods
kubectl create rolebinding trimmer -n __NS__ --role=trimmer --serviceaccount=lantern:trimmer

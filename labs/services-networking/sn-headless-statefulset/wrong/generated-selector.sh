# The selector matches no Pod.
#breaks 1
kubectl create service clusterip __SET__ -n __NS__ --clusterip=None --tcp=8080:8080

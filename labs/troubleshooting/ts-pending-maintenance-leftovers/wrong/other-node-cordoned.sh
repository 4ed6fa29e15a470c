# You uncordoned one worker but cordoned the other.
#breaks 1
kubectl uncordon node01
kubectl taint node node02 __KEY__-
kubectl cordon node02

# You reverted the image but kept the environment and command of the latest revision.
#breaks 1
kubectl set image deployment __APP__ -n __NS__ press=nginx:1.28
echo 6 > revision.txt

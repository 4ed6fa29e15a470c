# You recreated the Pod instead of resizing it through the resize subresource.
#breaks constraints
kubectl get pod forecast -n weather -o yaml | sed -e s/100m/__CPU__m/ -e s/96Mi/__MEMORY__Mi/ | kubectl replace --force -f -

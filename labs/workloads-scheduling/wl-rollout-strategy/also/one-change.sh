# Alternative: Change the strategy, the image and the variable in a single `kubectl edit`. One update creates one
# revision, so you need no pause. This is faster if you have to open the editor anyway.
kubectl get deployment __APP__ -n __NS__ -o yaml | sed -e 's/nginx:1.27/nginx:__VERSION__/' -e 's/maxSurge: .*/maxSurge: 1/' -e 's/maxUnavailable: .*/maxUnavailable: 0/' \
  -e '/^ *name: band$/a\
        env: [{name: __VARIABLE__, value: brass-first}]' > changed.yaml
kubectl replace -f changed.yaml
kubectl rollout status deployment __APP__ -n __NS__

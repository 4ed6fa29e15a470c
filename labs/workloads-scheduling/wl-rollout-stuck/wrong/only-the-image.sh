# You fixed only the image, but the Secret is still missing.
#breaks 2
kubectl set image deployment __APP__ -n __NS__ screen=nginx:__VERSION__

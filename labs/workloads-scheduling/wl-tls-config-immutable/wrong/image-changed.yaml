description: You also changed the image of the container, which must stay as it was.
breaks: [constraints]
after: kubectl set image deployment __APP__ -n __NS__ nginx=nginx:1.28

description: You created the Secret, but the image is still wrong.
breaks: [1]
replace:
  - from: |
      kubectl set image deployment __APP__ -n __NS__ screen=nginx:__VERSION__
    to: ""

description: Names the image with its registry.
replace:
  - from: "name: nginx"
    to: |-
      name: nginx
          newName: docker.io/library/nginx

description: You also bound the built-in view role, which grants access to namespaced resources.
breaks: [constraints]
after: kubectl create clusterrolebinding __ROLE__-view --clusterrole=view --group=__GROUP__

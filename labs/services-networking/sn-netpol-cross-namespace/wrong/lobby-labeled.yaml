description: You also labeled a namespace whose Pods must have no access.
breaks: [constraints]
after: kubectl label namespace __LOBBY__ team=desk --overwrite

description: You uninstalled the release, which deletes its resources, and only then rolled back.
breaks: [constraints]
before: helm uninstall postcard -n mailroom --keep-history

description: You labeled a PersistentVolume, although the volumes must not be modified.
breaks: [constraints]
after: kubectl label pv shelf-c chosen=true

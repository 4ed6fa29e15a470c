description: You labeled a PersistentVolume, although the volumes must not be modified.
after: kubectl label pv shelf-c chosen=true

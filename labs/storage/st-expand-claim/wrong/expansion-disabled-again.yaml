description: You allowed expansion only temporarily.
after: kubectl patch storageclass __CLASS__ -p '{"allowVolumeExpansion":false}'

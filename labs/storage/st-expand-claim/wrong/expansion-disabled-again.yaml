description: You allowed expansion only temporarily.
breaks: [1]
after: kubectl patch storageclass __CLASS__ -p '{"allowVolumeExpansion":false}'

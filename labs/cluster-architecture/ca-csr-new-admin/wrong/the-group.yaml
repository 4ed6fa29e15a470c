description: You granted the permissions to the whole group.
replace:
  - from: -editor --user=ines
    to: -editor --group=masonry

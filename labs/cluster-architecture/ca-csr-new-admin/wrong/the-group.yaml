description: You granted the permissions to the whole group.
breaks: [constraints]
replace:
  - from: -editor --user=ines
    to: -editor --group=masonry

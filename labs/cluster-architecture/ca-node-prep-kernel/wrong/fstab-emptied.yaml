description: You removed every entry from /etc/fstab, not only the one for swap.
breaks: [constraints]
replace:
  - from: / swap /d
    to: /^[^#]/d

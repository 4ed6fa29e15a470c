description: You removed every entry from /etc/fstab, not only the one for swap.
replace:
  - from: / swap /d
    to: /^[^#]/d

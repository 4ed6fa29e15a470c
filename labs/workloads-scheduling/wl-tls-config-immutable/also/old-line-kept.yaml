description: Keeps the old directive as a comment.
replace:
  - from: s/ssl_protocols .*;/
    to: s/^\( *\)\(ssl_protocols .*;\)/\1# \2\n\1

description: You ran dpkg without sudo, so the package is not installed.
breaks: [1]
replace:
  - from: sudo dpkg
    to: dpkg

description: The package is not installed. dpkg needs sudo.
breaks: [1]
replace:
  - from: sudo dpkg
    to: dpkg

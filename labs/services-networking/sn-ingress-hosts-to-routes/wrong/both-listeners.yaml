description: The routes also attach to the HTTP listener, where they override the redirect.
breaks: [2]
replace:
  - from: "    sectionName: https\n"
    to: ''
    all: true

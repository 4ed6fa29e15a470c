description: You also disabled authorization.
breaks: [constraints]
replace:
  - from: "'/^address:/d'"
    to: "-e '/^address:/d' -e 's/mode: Webhook/mode: AlwaysAllow/'"

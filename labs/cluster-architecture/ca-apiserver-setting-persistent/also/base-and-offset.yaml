description: Writes the range as its first port and an offset.
replace:
  - from: 30000-__LAST__
    to: 30000+$((__LAST__ - 30000))
    all: true

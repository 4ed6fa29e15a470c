description: You also included the Events of type Normal.
breaks: [1, 2]
replace:
  - from: ' --field-selector type=Warning'
    to: ''
    all: true

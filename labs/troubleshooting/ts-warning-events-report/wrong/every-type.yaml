description: You also included the Events of type Normal.
replace:
  - from: ' --field-selector type=Warning'
    to: ''
    all: true

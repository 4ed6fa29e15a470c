description: You put the interval in the hour field.
breaks: [1]
replace:
  - from: "*/__EVERY__ * * * *"
    to: 0 */__EVERY__ * * *

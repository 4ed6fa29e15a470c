description: You declared the column as an integer, so it cannot show the color.
breaks: [1]
replace:
  - from: |-
      Color
            type: string
    to: |-
      Color
            type: integer

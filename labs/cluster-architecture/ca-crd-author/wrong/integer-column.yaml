description: You declared the column as an integer, so it cannot show the color.
replace:
  - from: |-
      Color
            type: string
    to: |-
      Color
            type: integer

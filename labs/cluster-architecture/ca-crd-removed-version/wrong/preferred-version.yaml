description: The answer has the preferred version, and lacks the setting for cars.
breaks: [2, 3]
replace:
  - from: echo v1beta2
    to: echo v1
  - from: "s/allowCars.*/deck: Mixed/"
    to: /allowCars/d

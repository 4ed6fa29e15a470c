description: The status subresource and the printer column are missing.
breaks: [1]
replace:
  - from: |2
          subresources:
            status: {}
          additionalPrinterColumns:
          - name: Color
            type: string
            jsonPath: .spec.color
    to: ""

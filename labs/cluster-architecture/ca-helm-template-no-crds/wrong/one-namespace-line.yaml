description: You rendered the chart for the default namespace, and corrected only the first object.
breaks: [1]
after: |
  sed -i 's/namespace: __SPACE__/namespace: default/' flagship.yaml
  sed -i '0,/namespace: default/s//namespace: __SPACE__/' flagship.yaml

description: You set the deadline on the Pod instead of the Job, and the retries run in the same Pod.
breaks: [1]
replace:
  - from: --restart=Never
    to: --restart=OnFailure
  - from: spec/activeDeadlineSeconds
    to: spec/template/spec/activeDeadlineSeconds
  - from: |
      - {op: add, path: /spec/jobTemplate/spec/backoffLimit, value: __RETRIES__}
    to: ""

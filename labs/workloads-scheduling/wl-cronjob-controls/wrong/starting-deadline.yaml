description: You set startingDeadlineSeconds, which limits how late a Job may start, not how long it may run.
breaks: [1]
replace:
  - from: jobTemplate/spec/activeDeadlineSeconds
    to: startingDeadlineSeconds

description: You paused the Deployment again while the rollout was in progress.
breaks: [3]
replace:
  - from: kubectl rollout status
    to: kubectl rollout pause

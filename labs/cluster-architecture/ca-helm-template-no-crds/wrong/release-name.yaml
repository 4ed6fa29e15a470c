description: You rendered the chart without a release name, so Helm used `release-name`.
breaks: [1]
replace:
  - from: helm template flagship dock/flagship
    to: helm template dock/flagship

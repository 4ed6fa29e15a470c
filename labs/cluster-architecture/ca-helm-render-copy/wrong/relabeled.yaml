description: You changed the label helm.sh/chart, but the manifests are still those of the latest chart version.
breaks: [1]
replace:
  - from: " --version __VERSION__"
    to: ""
  - from: "> annex.yaml"
    to: "| sed 's/postcard-1.4.0/postcard-__VERSION__/' > annex.yaml"

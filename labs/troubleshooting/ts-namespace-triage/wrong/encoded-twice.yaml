description: You put the encoded value in stringData, which encodes it again.
breaks: [constraints]
replace:
  - from: KUBE_EDITOR="sed -i 's/^  radio_token:/  radio-token:/'" kubectl edit secret dispatch -n __NS__
    to: kubectl patch secret dispatch -n __NS__ -p '{"stringData":{"radio-token":"Y2hhbm5lbC05LWtlc3RyZWw="}}'

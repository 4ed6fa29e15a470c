description: You corrected the protocol in one of the other drafts, although the drafts must not be edited.
breaks: [constraints]
after: sed -i 's/UDP/TCP/' __UDP__.yaml

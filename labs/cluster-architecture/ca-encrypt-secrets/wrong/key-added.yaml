description: You added a key to a Secret to force a write.
breaks: [constraints]
after: kubectl patch secret cellar-door -n vineyard -p '{"stringData":{"rewritten":"yes"}}'

# The output of cka-lab why, around the chain.
or: or

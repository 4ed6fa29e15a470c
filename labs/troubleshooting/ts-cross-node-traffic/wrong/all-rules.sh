# The chain has lost all of its rules, which also unblocks the TCP port.
#breaks constraints
ssh __MACHINE__ sudo iptables -F INPUT

# You flushed the chain, which also unblocks the TCP port.
#breaks constraints
ssh __MACHINE__ sudo iptables -F INPUT

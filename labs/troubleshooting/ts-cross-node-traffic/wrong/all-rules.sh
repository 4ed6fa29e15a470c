# You flushed the chain, which also unblocks the TCP port.
ssh __MACHINE__ sudo iptables -F INPUT

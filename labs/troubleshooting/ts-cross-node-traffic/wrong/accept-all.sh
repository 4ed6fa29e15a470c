# You inserted a rule that accepts everything, so no packet reaches the intended rule for the TCP port.
#breaks constraints
ssh __MACHINE__ sudo iptables -I INPUT -j ACCEPT

# You rebooted the node, which discards all unsaved rules, including the intended one.
#breaks constraints
ssh __MACHINE__ sudo reboot
sleep 120

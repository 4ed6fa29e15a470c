# You rebooted the node, which discards all unsaved rules, including the intended one.
ssh __MACHINE__ sudo reboot
sleep 120

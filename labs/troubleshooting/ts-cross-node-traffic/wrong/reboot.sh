# The intended rule is gone too. A reboot discards all unsaved rules.
#breaks constraints
ssh __MACHINE__ sudo reboot
sleep 120

# You did not unmask the unit, so it cannot be enabled.
#breaks 1, 2
ssh __NODE__ sudo systemctl enable --now containerd
sleep 30

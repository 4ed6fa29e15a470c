# You did not unmask the unit, so it cannot be enabled.
ssh __NODE__ sudo systemctl enable --now containerd
sleep 30

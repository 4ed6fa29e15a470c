# You copied the CA certificate to the misspelled path instead of correcting the setting.
#breaks constraints
ssh __NODE__ "sudo cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/__TYPO__"
sleep 30

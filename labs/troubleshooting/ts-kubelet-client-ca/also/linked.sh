# A link at the configured path follows later changes of the CA certificate.
ssh __NODE__ "sudo ln -s /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/__TYPO__"
sleep 30

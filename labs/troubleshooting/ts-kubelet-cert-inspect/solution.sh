# Find the kubelet's certificates
# Its kubeconfig names the client certificate. The server certificate is `kubelet.crt` in the same directory.
ssh __NODE__ sudo grep client-certificate /etc/kubernetes/kubelet.conf
ssh __NODE__ sudo ls /var/lib/kubelet/pki

# Read the issuer and the usage of both certificates
# If you forget these options, `-text` prints all fields.
ssh __NODE__ sudo openssl x509 -noout -issuer -ext extendedKeyUsage -in /var/lib/kubelet/pki/kubelet-client-current.pem
ssh __NODE__ sudo openssl x509 -noout -issuer -ext extendedKeyUsage -in /var/lib/kubelet/pki/kubelet.crt

# Write the four values
issuer=$(ssh __NODE__ sudo openssl x509 -noout -issuer -in /var/lib/kubelet/pki/kubelet.crt | sed 's/.*CN *= *//')
ssh __NODE__ 'cat > kubelet-certs.txt' <<EOF
client-issuer=kubernetes
client-usage=TLS Web Client Authentication
server-issuer=$issuer
server-usage=TLS Web Server Authentication
EOF

# Verify the file
# The cluster CA issues only the client certificate. The kubelet signs its server certificate with a CA of its own.
ssh __NODE__ cat kubelet-certs.txt
ssh __NODE__ sudo openssl x509 -noout -issuer -in /var/lib/kubelet/pki/kubelet.crt

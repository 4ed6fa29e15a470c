# Writes the file on the node, and keeps the CN prefix that openssl prints.
ssh __NODE__ 'for pair in server:kubelet.crt client:kubelet-client-current.pem; do
  sudo openssl x509 -noout -text -in /var/lib/kubelet/pki/${pair#*:} > /tmp/cert.txt
  echo "${pair%:*}-issuer = $(grep Issuer: /tmp/cert.txt | cut -d: -f2)"
  echo "${pair%:*}-usage = $(grep -A1 "Extended Key Usage" /tmp/cert.txt | tail -1)"
done > kubelet-certs.txt'

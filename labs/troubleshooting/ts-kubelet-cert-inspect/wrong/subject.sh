# You wrote the subjects instead of the issuers.
show() { ssh __NODE__ "sudo openssl x509 -noout -in $1 $2"; }
client=/var/lib/kubelet/pki/kubelet-client-current.pem
server=/var/lib/kubelet/pki/kubelet.crt
{
  echo "client-issuer=$(show $client -subject | sed 's/.*CN *= *//')"
  echo "client-usage=$(show $client '-ext extendedKeyUsage' | tail -1 | xargs)"
  echo "server-issuer=$(show $server -subject | sed 's/.*CN *= *//')"
  echo "server-usage=$(show $server '-ext extendedKeyUsage' | tail -1 | xargs)"
} > kubelet-certs.txt

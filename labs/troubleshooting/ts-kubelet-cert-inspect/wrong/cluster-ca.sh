# You mistook the cluster's CA certificate for the kubelet's server certificate.
show() { ssh __NODE__ "sudo openssl x509 -noout -in $1 $2"; }
client=/var/lib/kubelet/pki/kubelet-client-current.pem
server=/etc/kubernetes/pki/ca.crt
{
  echo "client-issuer=$(show $client -issuer | sed 's/.*CN *= *//')"
  echo "client-usage=$(show $client '-ext extendedKeyUsage' | tail -1 | xargs)"
  echo "server-issuer=$(show $server -issuer | sed 's/.*CN *= *//')"
  echo "server-usage=$(show $server '-ext extendedKeyUsage' | tail -1 | xargs)"
} > kubelet-certs.txt

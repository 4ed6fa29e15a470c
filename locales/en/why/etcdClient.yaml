# Why etcdctl cannot connect.
settings: etcd runs on {host}. Its manifest has its client URLs and its certificates.
unreachable: 'etcdctl cannot reach {endpoint}: {message}. Check --endpoints, and the host on which you run it.'
handshake: 'The TLS handshake with {endpoint} failed: {message}. --endpoints must be a client URL of etcd, and --cacert must be the CA of etcd, which is not that of the cluster.'
plaintext: etcdctl connected to {endpoint} without TLS, and the server closed the connection. Use an https endpoint, and pass the certificates with --cacert, --cert and --key.
noCertificate: etcdctl sent no client certificate, and the server at {endpoint} closed the connection. Pass --cert and --key.
certificate: 'The server at {endpoint} closed the connection: {message}. --cert must be a valid client certificate from the CA of etcd, and --endpoints a client URL.'

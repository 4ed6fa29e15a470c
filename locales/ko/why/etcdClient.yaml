# Why etcdctl cannot connect.
settings: etcd는 {host}에서 실행됩니다. 매니페스트에 클라이언트 URL과 인증서가 있습니다.
unreachable: 'etcdctl이 {endpoint}에 연결할 수 없습니다: {message}. --endpoints와 명령을 실행한 호스트를 확인하세요.'
handshake: '{endpoint}에 대한 TLS 핸드셰이크가 실패했습니다: {message}. --endpoints는 etcd의 클라이언트 URL이어야 하고, --cacert는 클러스터의 CA가 아닌 etcd의 CA여야 합니다.'
plaintext: etcdctl이 TLS 없이 {endpoint}에 연결하여 서버가 연결을 닫았습니다. https 엔드포인트를 사용하고 --cacert, --cert, --key로 인증서를 지정하세요.
noCertificate: etcdctl이 클라이언트 인증서를 보내지 않아 {endpoint}의 서버가 연결을 닫았습니다. --cert와 --key를 지정하세요.
certificate: '{endpoint}의 서버가 연결을 닫았습니다: {message}. --cert는 etcd의 CA가 발급한 유효한 클라이언트 인증서여야 하고, --endpoints는 클라이언트 URL이어야 합니다.'

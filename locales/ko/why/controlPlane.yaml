# Static Pods, control plane components, add-ons and kubeconfigs.
down: API 서버가 응답하지 않습니다.
exits: "{host}의 {name} 컨테이너가 종료되었습니다."
exitsAtStart: "{name}이(가) 시작할 때 오류를 기록합니다."
logsError: "{name}의 로그: {error}"
flag: "{program}에 --{flag}={value}이(가) 설정되어 있습니다."
noFlag: "{program}에 --{flag} 플래그가 없습니다."
server: "{program}의 kubeconfig에 지정된 서버는 {server}입니다."
listens: API 서버는 {actual}에서 수신합니다.
wrongServer: "{program}은(는) {server}에 연결하지만 API 서버는 {actual}에 있습니다."
validity: API 서버의 인증서 {path}이(가) 현재 유효하지 않습니다.
etcdValidity: etcd에 새로 연결하려면 양쪽 모두 유효한 인증서가 필요하며, {program}은(는) {path}을(를) 사용합니다.
etcdExpired: '{program}의 인증서 {path}이(가) 만료되었습니다.'
serverExpired: API 서버의 인증서 {path}이(가) 만료되었습니다.
issuer: API 서버가 제시하는 인증서 {path}의 발급자를 {program}이(가) 신뢰하지 않습니다.
untrustedServer: "{program}의 kubeconfig에 있는 CA가 API 서버의 인증서 {path}에 서명하지 않았습니다."
names: API 서버의 인증서 {path}에 해당 이름이 없습니다.
wrongName: "{program}이(가) API 서버의 인증서에 없는 이름으로 연결합니다: {error}"
invalidToken: API 서버가 {program}의 kubeconfig에 있는 토큰을 거부합니다.
untrustedClient: API 서버는 {path}(으)로 클라이언트를 검증하는데, 이 CA는 {program}이(가) 사용하는 {user}의 인증서에 서명하지 않았습니다.
tokenKeys: "--service-account-key-file의 키로는 --service-account-signing-key-file이 서명한 토큰을 검증할 수 없습니다."
noKey: "{kind} {name}에 {path}에 해당하는 키가 없습니다."
missingKey: 프로그램이 {path}을(를) 열지만 그 위치에 마운트된 {kind} {name}에는 해당 키가 없습니다.
fileOnHost: "{path}은(는) {host}에는 있지만 {program} 컨테이너에는 없습니다."
notMounted: "{host}의 {path}을(를) {program} 컨테이너의 같은 경로에 마운트하는 볼륨이 없습니다."
startError: "{program}이(가) 명령줄을 거부합니다: {error}"
unusableFile: "{program}이(가) {flags}의 파일을 사용할 수 없습니다: {error}"
rejectedFlag: "{program}이(가) {flags}을(를) 거부합니다: {error}"
rejectedConfig: "{program}이(가) 설정을 사용할 수 없습니다: {error}"
oldConfig: ConfigMap {name}이(가) 변경되었지만 Pod {pod}은(는) 시작할 때 읽은 뒤 재시작되지 않았습니다.
addonExits: Pod {pod}이(가) 시작할 때 오류로 종료됩니다.
addonDisconnected: Pod {pod}은(는) 실행 중이지만 API 서버로 보내는 요청이 실패합니다.
scrapeFails: Pod {pod}이(가) kubelet의 인증서를 거부하여 준비되지 않았습니다.
kubeletTls: kubelet은 자체 서명 인증서를 사용하며, metrics-server는 --kubelet-insecure-tls가 있을 때만 이를 허용합니다.
kubeletCertificates: kubelet의 서빙 인증서
noDaemonSet: "{name}을(를) 실행하는 DaemonSet이 없습니다."
agentMissing: "{name}의 DaemonSet이 없습니다."
noAgentPod: "{name}의 DaemonSet에 노드 {node}의 Pod가 없습니다."
nodeLabels: 노드 {node}에 레이블 {selector}이(가) 없습니다.
agentSelector: "{name}은(는) {selector} 레이블이 있는 노드에서만 실행되지만 노드 {node}에는 이 레이블이 없습니다."
notSigned: 이 CA는 {owner}의 인증서 {path}에 서명하지 않았습니다.
wrongCa: "{program}은(는) CA {ca}(--{flag})을(를) 신뢰하지만, 이 CA는 {path}({owner}의 --{other})에 서명하지 않았습니다."
etcdCertificate: "kube-apiserver가 {servers}에 연결하고 etcd의 인증서를 거부합니다: {error}"
etcdAddress: kube-apiserver는 {servers}에 연결하지만 etcd는 {urls}에서 클라이언트 요청을 받습니다.
noQuorum: 실행 중인 멤버가 부족하여 etcd에 리더가 없습니다.
noEtcd: kube-apiserver가 {address}의 etcd에 연결하지 못합니다.
damagedDatabase: etcd 데이터 디렉터리의 데이터베이스가 손상되어 스냅샷에서 복원해야 합니다.
noContainer: "{host}에서 실행 중인 {name} 컨테이너가 없습니다."
manifestRejected: kubelet이 매니페스트 {path}을(를) 로드하지 못합니다.
invalidManifest: "{path}은(는) 유효한 Pod 매니페스트가 아닙니다: {error}"
watches: kubelet의 스태틱 Pod 경로는 {directory}입니다.
wrongDirectory: kubelet의 스태틱 Pod 경로는 {directory}이지만 매니페스트는 {path}입니다.
noManifest: "{directory}에 {name}의 매니페스트가 없습니다."
manifestMissing: "{directory}에 {name}의 매니페스트가 없습니다."
manifestMoved: "{directory}에 {name}의 매니페스트가 없습니다. {moved}에 있지만 kubelet은 이 파일을 읽지 않습니다."
notAdmitted: "{host}의 kubelet이 스태틱 Pod {pod}을(를) 거부합니다: {reason}"
rejected: "{host}의 kubelet이 스태틱 Pod {pod}을(를) 승인하지 않습니다."
requests: 매니페스트는 {resource} {requested}을(를) 요청합니다.
tooLarge: 스태틱 Pod {pod}이(가) {host}의 용량보다 많은 {resource} {requested}을(를) 요청합니다.
volumeFails: kubelet이 {path}의 볼륨 {name}을(를) 마운트하지 못합니다.
hostPath: 볼륨 {name}은(는) {path}이(가) {type} 유형으로 존재해야 하지만 그렇지 않습니다.
noImage: kubelet이 {name}의 이미지를 가져오지 못합니다.
image: 매니페스트의 이미지는 {image}입니다.
wrongImage: 이미지 {image}이(가) 존재하지 않습니다.
killed: "{name}이(가) 메모리 한도를 초과하여 커널이 종료합니다."
limit: 메모리 한도는 {limit}입니다.
lowLimit: 메모리 한도 {limit}은(는) {name}에 너무 낮습니다.
notStarted: 런타임이 {name}의 프로세스를 시작하지 못합니다.
wrongCommand: "{name}의 이미지에 실행 파일 {command}이(가) 없습니다."
probe: "{name}의 {field}은(는) 포트 {port}을(를) 사용합니다."
probePort: "{field}은(는) 포트 {port}을(를) 사용하지만 {name}은(는) {ports}에서 수신합니다."
disconnected: "{name}은(는) 시작되지만 API 서버로 보내는 요청이 실패합니다."
oldKubeconfig: "{path}이(가) 변경되었지만 {name}은(는) 시작할 때만 이 파일을 읽으며 아직 재시작되지 않았습니다."
container: "{host}의 {name} 컨테이너"
controllerDisabled: kube-controller-manager의 --controllers 플래그가 {controller}을(를) 비활성화합니다.
noKubeconfig: "{host}의 kubectl이 사용할 kubeconfig가 {path}에 없습니다."
kubeconfig: "{host}의 kubectl은 kubeconfig {path}을(를) 읽습니다."
noApiService: APIService {name}이(가) 없습니다.
noMetricsServer: Metrics API가 등록되어 있지 않습니다. 이 API는 metrics-server와 그 APIService가 제공합니다.
unavailable: APIService {name}을(를) 사용할 수 없습니다({reason}).
apiServicePort: APIService {name}은(는) Service {service}에 없는 포트 {port}을(를) 사용합니다.
noBackend: 네임스페이스 {namespace}에 Service {service}이(가) 없습니다.
backendElsewhere: APIService {name}은(는) 네임스페이스 {namespace}의 Service {service}을(를) 참조하지만 이 Service는 {home}에 있습니다.
backendMissing: APIService {name}이(가) 참조하는 Service {namespace}/{service}이(가) 없습니다.
dataDirectory: 클러스터의 오브젝트가 없으며, etcd는 데이터를 {used}에 저장합니다.
otherDatabase: 호스트의 {others}에 다른 데이터베이스가 있습니다.
emptyDatabase: etcd가 {others}의 데이터베이스를 사용하지 않고 {used}에 빈 데이터베이스를 생성했습니다.
unmountedDatabase: --data-dir={directory}에 마운트된 볼륨이 없어 etcd가 {others}의 데이터베이스 대신 빈 데이터베이스를 생성했습니다.
needsFlag: kube-apiserver와 etcd 사이의 TLS 연결에 필요한 --{flag}이(가) {program}에 없습니다.
noHostNetwork: 스태틱 Pod {pod}이(가) 호스트 네트워크를 사용하지 않아 호스트의 주소에서 수신하지 않습니다.
probeFails: "{name}의 {field}이(가) 실패합니다: {problem}"
wrongProbe: "{field}이(가) {name}이(가) 처리하지 않는 요청을 보냅니다."
anonymousProbes: kubelet의 프로브에는 자격 증명이 없으며, kube-apiserver는 {flag} 설정 때문에 익명 요청을 거부합니다.
noMirror: "Pod {name}이(가) 없습니다. 이 이름은 노드 {node}의 스태틱 Pod 이름 형식입니다."
manifestAt: "{path}에 {name}의 매니페스트가 있습니다."
watchesWithoutDirectory: "kubelet에 스태틱 Pod 경로가 설정되어 있지 않습니다."
wrongDirectoryWithoutDirectory: "kubelet에 스태틱 Pod 경로가 없어 매니페스트 {path}을(를) 읽지 않습니다."
probePortWithoutPorts: "{field}은(는) 포트 {port}을(를) 사용하지만 {name}은(는) 어떤 포트에서도 수신하지 않습니다."
contextEntry: 현재 컨텍스트 {context}의 {field} 값은 {name}입니다.
undefinedEntry: 컨텍스트 {context}의 {field} 값은 {name}이지만 {path}에는 {defined}만 정의되어 있습니다.
undefinedEntryWithoutDefined: 컨텍스트 {context}의 {field} 값은 {name}이지만 {path}에는 정의된 {field} 항목이 없습니다.
duplicate: "{directory}의 {ignored}와(과) {used}이(가) 모두 스태틱 파드 {name}을(를) 정의합니다."
overridden: "kubelet은 확장자와 관계없이 파일을 읽으며 {ignored} 대신 {used}을(를) 실행하므로, 둘 중 하나를 {directory} 밖으로 옮기세요."
etcdRunning: 'etcd 컨테이너는 {directory} 디렉터리를 옮기거나 교체하기 전부터 실행 중입니다.'
earlierData: 'etcd는 지금 {directory} 디렉터리에 있는 데이터가 아니라 이전 데이터를 계속 사용합니다. 매니페스트를 /etc/kubernetes/manifests 밖으로 옮겼다가 되돌리는 등의 방법으로 etcd를 재시작하세요.'
alarm: 'etcd가 NOSPACE 알람을 발생시켰습니다.'
quotaExceeded: 'etcd 데이터베이스가 할당량을 초과하여 알람을 해제할 때까지 쓰기가 거부됩니다. 데이터베이스를 압축하고 조각 모음하거나 할당량을 늘린 뒤 `etcdctl alarm disarm`을 실행하세요.'
etcdDatabase: 'etcd 데이터베이스'
refusedRequest: '{pod} 파드의 로그에 API 서버가 요청을 거부했다고 기록됩니다: {message}'
notInstalled: '아직 컨트롤 플레인이 있는 호스트가 없습니다. `kubeadm init`으로 만들 수 있습니다.'

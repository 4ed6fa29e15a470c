# Nodes, their systemd units, their runtime and their kernel.
parameter: "{host}의 커널 파라미터 {name} 값은 {value}입니다."
parameterOff: "{name} 값이 1이 아닌 {value}이므로 {host}이(가) Pod 트래픽을 버립니다."
noModule: "{host}에 커널 모듈 br_netfilter가 로드되어 있지 않습니다."
moduleMissing: Pod 네트워크에 필요한 커널 모듈 br_netfilter가 {host}에 로드되어 있지 않습니다.
filters: "{host}의 방화벽이 패킷을 통과시키지 않습니다."
filterRule: "{host}의 {chain} 체인에 있는 iptables 규칙이 패킷을 차단합니다({match}, {target})."
filterPolicy: "{host}의 {chain} 체인 정책이 DROP이고 패킷을 허용하는 규칙이 없습니다."
filterRules: "{host}의 여러 iptables 규칙이 패킷을 차단합니다."
expired: "{program}의 클라이언트 인증서가 {expiry}에 만료되었습니다."
invalidFile: "{program}이(가) {path}을(를) 사용할 수 없습니다: {error}"
noFile: "{host}에 {path}이(가) 없습니다."
missingFile: "{setting}이(가) 참조하는 {path}이(가) 없습니다."
exitsAtStart: "{unit}이(가) 시작할 때마다 오류로 종료됩니다."
sandboxMemory: 메모리 제한({limit})이 너무 낮아 컨테이너 런타임이 파드의 샌드박스를 만들다가 강제 종료됩니다.
reservation: kubelet이 {host}의 용량보다 많은 {resource}을(를) 예약하도록 설정되어 있습니다.
flagsFails: kubelet이 설정 중 하나를 거부하고 종료됩니다.
configFails: kubelet이 설정 파일을 로드하지 못해 종료됩니다.
clientCAFails: kubelet이 클라이언트 CA 파일을 로드하지 못해 종료됩니다.
kubeconfigFails: 사용할 수 있는 kubeconfig가 없어 kubelet이 종료됩니다.
swapFails: 스왑이 켜져 있어 kubelet이 종료됩니다.
runtimeFails: kubelet이 컨테이너 런타임을 사용하지 못해 종료됩니다.
swapActive: "{host}이(가) {path}을(를) 스왑으로 사용합니다."
swap: 스왑({path})이 켜져 있으며, failSwapOn이 false가 아니면 kubelet은 스왑이 켜진 상태에서 시작하지 않습니다.
endpoint: kubelet의 런타임 엔드포인트는 {path}입니다.
wrongEndpoint: kubelet은 {path}에 연결하지만 containerd는 /run/containerd/containerd.sock에서 수신합니다.
flagIn: 플래그 {flag}은(는) {path}에 설정되어 있습니다.
invalidFlag: "kubelet이 {flag}을(를) 거부합니다: {error}"
cannotExecute: systemd가 {unit}의 프로그램을 실행하지 못합니다.
execStart: 유닛은 {path}을(를) 시작합니다.
notExecutable: "{host}의 {path}은(는) 실행 가능한 {unit} 프로그램이 아닙니다."
noExecutable: "{unit} 유닛이 시작하는 {path}이(가) {host}에 없습니다."
notRunning: "{host}의 {unit} 서비스가 실행 중이 아닙니다({active})."
notInstalled: "{host}에 {unit}의 유닛 파일이 없습니다."
masked: "{host}의 {unit} 서비스가 마스킹되어 있어 시작할 수 없습니다."
disabled: "{host}의 {unit} 서비스가 중지되어 있습니다. 비활성화되어 있어 부팅 시에도 시작하지 않습니다."
stopped: "{host}의 {unit} 서비스가 중지되어 있습니다."
failedEarlier: "{host}의 {unit} 서비스가 이전에 실패한 뒤 다시 시작되지 않았습니다."
notReloaded: "{unit}의 유닛 파일이 변경되었지만 systemd는 이전 내용을 사용합니다. systemctl daemon-reload와 재시작이 필요합니다."
noCri: "{host}에서 containerd가 실행 중이지만 CRI API를 제공하지 않습니다."
criDisabled: containerd 설정에서 CRI 플러그인이 비활성화되어 있습니다.
notRestarted: "{path}이(가) 변경되었지만 {unit}은(는) 시작할 때만 이 파일을 읽으며 아직 재시작되지 않았습니다."
cniRejected: "{host}의 containerd가 CNI 설정을 로드하지 못합니다."
cniInvalid: "{directory}의 첫 번째 파일인 {path}이(가) 유효한 CNI 설정이 아닙니다."
noCniConfig: "{host}의 containerd가 {directory}에서 로드한 CNI 설정이 없습니다."
noNetworkPlugin: flannel이나 Calico 같은 Pod 네트워크 애드온이 설치되어 있지 않습니다.
networkPlugin: Pod 네트워크 애드온
calicoDegraded: Calico 오퍼레이터가 Calico의 상태를 Degraded로 보고합니다.
calicoRejects: "Calico 오퍼레이터가 설정을 거부합니다: {message}"
calicoInstallation: Installation default
cniPresent: "{path}이(가) 있지만 {host}의 containerd가 로드한 CNI 설정이 없습니다."
cniUnread: "{host}의 containerd는 디렉터리로 이동된 파일을 감지하지 못하므로 {path}을(를) 읽지 않았습니다. containerd를 재시작하세요."
cniMissing: "{host}의 {directory}에 CNI 설정이 없습니다. Pod {pod}은(는) 시작할 때만 이 파일을 기록합니다."
pullFails: "{host}이(가) 이미지 레지스트리에 연결하지 못합니다."
proxy: "{host}의 containerd에 접근할 수 없는 프록시가 설정되어 있습니다."
resolver: "{host}은(는) DNS 서버 {server}을(를) 사용합니다."
resolverDown: DNS 서버 {server}이(가) 응답하지 않아 {host}이(가) 레지스트리 이름을 해석하지 못합니다.
sandboxImage: containerd는 샌드박스 이미지 {image}을(를) 사용합니다.
noSandboxImage: containerd 설정의 샌드박스 이미지 {image}이(가) 존재하지 않습니다.
noProgram: "{host}에 {program}이(가) 해당 이름으로 설치되어 있지 않습니다."
programMissing: containerd가 컨테이너를 시작하는 데 필요한 {program}이(가) {host}에 없습니다.
noSandbox: "{host}이(가) Pod {pod}의 샌드박스를 생성하지 못합니다."
noImage: 이미지는 존재하지만 {host}이(가) Pod {pod}의 이미지를 가져오지 못합니다.
otherName: kubelet이 노드 이름 {actual}(으)로 실행 중입니다.
wrongName: "--hostname-override 때문에 kubelet이 노드 {actual}(으)로 동작하므로 Node {name}의 상태를 보고하는 주체가 없습니다."
standalone: "{host}의 kubelet이 --kubeconfig 없이 실행되어 API 서버에 연결하지 않습니다."
addressError: "{host}의 kubelet은 실행 중이지만 API 서버에 연결하지 못합니다."
tlsError: "{host}의 kubelet은 실행 중이지만 API 서버의 인증서를 신뢰하지 않습니다."
authenticationError: "{host}의 kubelet은 실행 중이지만 API 서버가 자격 증명을 거부합니다."
authorizationError: "{host}의 kubelet은 실행 중이지만 요청이 거부됩니다(Forbidden)."
noNodeAuthorizer: kubelet은 Node 인가 모듈에서 권한을 받지만 --authorization-mode는 {modes}입니다.
belowThreshold: "{host}의 {signal}이(가) 축출 임계값 {threshold}보다 낮습니다."
largeFile: 가장 큰 파일은 {path}입니다.
diskFull: "{host}의 디스크가 거의 가득 찼으며 가장 큰 파일은 {path}입니다."
thresholdSet: 이 임계값은 kubelet 설정에 지정되어 있습니다.
threshold: kubelet은 {signal}에 {threshold}을(를) 요구하지만 {host}에는 그보다 적습니다.
usage: "{host}의 리소스 사용량"
podLimit: "{host}의 kubelet은 Pod를 최대 {limit}개 허용합니다."
maxPods: kubelet이 {host}의 Pod 수를 {limit}개로 제한하며 노드가 가득 찼습니다.
silent: kubelet이 상태 보고를 중단하여 Node {name}이(가) NotReady입니다.
notReady: Node {name}의 kubelet이 노드가 준비되지 않았다고 보고합니다.
condition: Node {name}이(가) {type} 상태입니다.
listensOn: "{host}의 kubelet은 {address}에서 수신합니다."
bindAddress: kubelet은 {address}에서만 수신하지만 API 서버는 {host}의 주소로 연결합니다.
pendingRequest: kubelet의 서빙 인증서 요청 {name}이(가) 승인되지 않았습니다.
noServingCertificate: serverTLSBootstrap을 사용하면 요청이 승인될 때까지 {host}의 kubelet에 서빙 인증서가 없습니다.
unverifiedKubelet: "--kubelet-certificate-authority 때문에 API 서버가 {host}의 kubelet 인증서를 검증하고 거부합니다: {error}"
untrustedApiServer: "{host}의 kubelet이 자신의 클라이언트 CA로 API 서버의 클라이언트 인증서를 검증하지 못합니다."
noClientCertificate: API 서버에 kubelet용 클라이언트 인증서가 없어 {host}의 kubelet이 요청을 거부합니다.
kubeletApi: 로그와 exec는 노드 {node}의 kubelet을 거치는데, API 서버가 kubelet에 보내는 요청이 실패합니다.
badSetting: "systemd가 {unit} 유닛을 거부합니다: {error}"
noConfigFlag: '{host}의 kubelet이 --config 없이 실행되어 staticPodPath가 없고 스태틱 파드를 시작하지 않습니다.'
nodeNotFound: '{host}의 kubelet은 실행 중이며 {name} 노드를 찾을 수 없다고 기록합니다.'
nodeDeleted: '{name} 노드가 더 이상 없으며 kubelet은 시작할 때만 노드를 등록합니다. 노드를 다시 추가하려면 {host}에서 kubelet을 재시작하고, 제거를 마치려면 그곳에서 `kubeadm reset`을 실행하세요.'

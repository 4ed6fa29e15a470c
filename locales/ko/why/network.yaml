# Connections, Services and their endpoints.
pod: Pod {name}
address: 주소 {ip}
clientPort: 클라이언트가 사용하는 포트
clientName: 클라이언트가 사용하는 이름
clientRequest: 클라이언트의 요청
clientHost: 명령을 실행하는 위치(Pod에서 실행)
serviceType: Service의 type
servicePorts: Service {name}의 포트는 {ports}입니다.
ping: Service {name}은(는) 정의된 포트만 전달하므로 ping에 응답하지 않습니다. curl, wget 또는 nc로 확인하세요.
protocol: 클라이언트는 {protocol}을(를) 사용하지만 Service {name}의 포트 {port}은(는) {offered}입니다.
noSuchPort: 클라이언트는 포트 {port}에 연결하지만 Service {name}에는 {ports}만 있습니다.
nodePorts: 모든 Service의 노드 포트는 {ports}입니다.
noHostListener: "{host}의 포트 {port}에서 수신하는 프로세스가 없고, 이 포트는 Service의 노드 포트도 아닙니다."
loopbackListener: "{host}에서 프로세스가 127.0.0.1:{port} 주소로 수신하고 있습니다."
loopbackOnly: "{host}의 포트 {port}은(는) 루프백 주소에만 열려 있고 {ip}에는 열려 있지 않습니다. 그 호스트에서 127.0.0.1로 접속하세요."
bindAddress: 프로세스가 수신하는 주소
localPolicy: Service {name}의 {field}이(가) Local입니다.
endpointNodes: 준비된 Pod는 {nodes}에서만 실행 중입니다.
noLocalEndpoint: "{field}이(가) Local이면 노드 {node}은(는) 자신의 Pod로만 전달하는데, 이 노드에는 Service {name}의 Pod가 없습니다."
upstreamFails: Pod {pod}은(는) 다른 서버로 보낸 요청이 실패하여 HTTP {status}을(를) 반환합니다.
httpError: 연결은 정상이며, Pod {pod}의 애플리케이션이 {path}에 대해 HTTP {status}을(를) 반환합니다.
unknownAddress: 주소가 {ip}인 Pod, Service, 노드가 없습니다.
forwards: Service {name}은(는) 포트 {port}을(를) 엔드포인트 {endpoint}(으)로 전달합니다.
notNode: "{host}은(는) 클러스터의 노드가 아닙니다."
notRoutable: 주소 {ip}에는 Pod와 노드에서만 접근할 수 있고 {host}에서는 접근할 수 없습니다.
staleRules: kube-proxy가 갱신하지 않아 노드 {node}에 Service {name}의 규칙이 없거나 오래되었습니다.
noEndpoints: Service {name}에 준비된 엔드포인트가 없습니다.
refuses: Pod {pod}이(가) 포트 {port} 연결을 거부합니다.
noServer: 연결은 Pod {pod}의 포트 {port}(으)로 가지만, 이 Pod에는 포트에서 수신하는 프로세스가 없습니다.
targetPort: Service {name}은(는) 포트 {port}(으)로 전달하지만 Pod {pod}은(는) {ports}에서 수신합니다.
podPort: 클라이언트는 포트 {port}에 연결하지만 Pod {pod}은(는) {ports}에서 수신합니다.
noPods: 셀렉터 {selector}와(과) 일치하는 실행 중인 Pod가 네임스페이스 {namespace}에 없습니다.
zeroReplicas: "{kind} {workload}이(가) 해당 Pod를 생성해야 하지만 레플리카가 0개입니다."
scaledToZero: Service {name}이(가) 선택하는 Pod의 {kind} {workload}이(가) 0으로 스케일되어 있습니다.
podsElsewhere: 이 레이블을 가진 Pod는 네임스페이스 {other}에서 실행 중입니다.
otherNamespace: Service {name}은(는) 자신의 네임스페이스 {namespace}의 Pod만 선택하지만, {selector} 레이블의 Pod는 {other}에 있습니다.
selectsNothing: Service {name}이(가) 선택하는 레이블 {selector}을(를) 가진 Pod가 네임스페이스 {namespace}에 없습니다.
podLabels: Pod {pod}의 레이블은 {labels}입니다.
selectorDiffers: Service {name}은(는) {selector}을(를) 선택하지만 Pod {pod}의 레이블은 {labels}입니다.
portNames: Pod {pod}에서 이름이 있는 포트는 {names}입니다.
portName: Service {name}은(는) 이름이 {target}인 {protocol} 포트로 전달하지만, Pod {pod}에서 이름이 있는 포트는 {names}입니다.
noSelector: Service {name}에 셀렉터가 없고, 주소를 나열하는 EndpointSlice도 없습니다.
podsNotReady: 선택된 Pod 중 준비된 Pod가 없습니다.
readyNotListed: Pod {pod}은(는) 준비되었고 셀렉터와 일치하지만 Service {name}의 EndpointSlice에 없습니다.
strayPod: Service {name}의 셀렉터 {selector}이(가) 대상 포트에서 수신하지 않는 Pod {pod}와(과)도 일치합니다.
missingWorkload: 이 레이블을 가진 새 워크로드
namedTarget: Service {name}에 대상 포트 {target}의 엔드포인트가 없습니다.
ownSlice: kubernetes.io/service-name={name} 레이블이 있는 엔드포인트슬라이스
nodePortsWithoutPorts: "노드 포트가 있는 Service가 없습니다."
servicePortsWithoutPorts: "Service {name}에는 포트가 없습니다."
noSuchPortWithoutPorts: "클라이언트는 포트 {port}에 연결하지만 Service {name}에는 포트가 없습니다."
podLabelsWithoutLabels: "Pod {pod}에는 레이블이 없습니다."
selectorDiffersWithoutLabels: "Service {name}은(는) {selector}을(를) 선택하지만 Pod {pod}에는 레이블이 없습니다."
portNamesWithoutNames: "Pod {pod}에는 이름이 있는 포트가 없습니다."
portNameWithoutNames: "Service {name}은(는) 이름이 {target}인 {protocol} 포트로 전달하지만 Pod {pod}에는 이름이 있는 포트가 없습니다."
noTls: '클라이언트는 HTTPS를 사용하지만 {ip}:{port} 서버는 이 요청에 TLS를 제공하지 않습니다. http://를 사용하거나 인증서가 있는 포트와 호스트 이름을 사용하세요.'
pendingAddress: '{name} 서비스는 LoadBalancer 타입이며 아직 외부 IP 주소가 없습니다.'
noLoadBalancer: 'MetalLB 같은 로드 밸런서 컨트롤러가 실행 중이지 않아 주소가 계속 대기 상태입니다. 노드 포트나 클러스터 IP를 사용하거나 컨트롤러를 설치하세요.'

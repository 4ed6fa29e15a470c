actions:
  parts:
    connection:
      label: 연결
  live:
    choose:
      label: 예상하기
      help: 빈 프롬프트에서 예상하는 결과의 번호를 누릅니다. 답하지 않아도 됩니다
home:
  causes:
    lookup-drill: 시험에서는 kubernetes.io의 예제를 복사합니다. 오프라인이면 드릴을 연 뒤 불이익 없이 건너뛸 수 있습니다.
live:
  chosen: '선택: "{choice}".'
  answer: '정답: "{answer}".'
  noRequest: >-
    아직 요청이 없습니다. "kubectl exec POD -- wget -qO- SERVICE"처럼 파드나 호스트에서 요청을 보내면 거쳐 간 구간이
    표시됩니다.
  hidden: 이 그림은 장애 위치를 알려 주므로 도움에 해당합니다. 랩에서는 첫 힌트를 본 뒤에 표시됩니다.
  several: '{kind} {count}개'
  down: 실행 중이 아님
  stillRunning: 파드 {count}개 계속 실행 중
  leader: '리더: {node}'
  outcomes:
    accepted: 요청 수락됨
    authorization: 인증되었지만 인가되지 않음
    admission: 인가되었지만 어드미션에서 거부됨
    invalid: 인가되었지만 거부됨
  verbs:
    create: '{what} 생성'
    delete: '{what} 삭제'
    update: '{what} 변경'
    evict: '{what} 축출'
    start: '{what} 시작'
    stop: '{what} 중지'
    scale: '{what} → {count}개'
    scaleSeveral: '{what} 스케일링'
    restart: '{what} 재시작'
    cordon: '{what} 차단'
    request: '{what} {verb} 요청'
    nodeLost: '{what} NotReady 표시'
    nodeReady: '{what} Ready 보고'
    unready: '{what} 준비 해제'
    bind: '{what} → {node}'
    unschedulable: 적합한 노드 없음
    failing: '{reason} 보고'
    ended: '{phase} 보고'
    endpoints: 엔드포인트 {count}개 기록
    volume: '{what} 바인딩'
  hops:
    pod: 파드 {name}
    host: 호스트 {name}
    address: 서버 {name}
    dns: DNS
    service: 서비스 {name}
    policy: 네트워크폴리시
    firewall: 방화벽
    kernel: 커널
    bridge: 브리지
    route: 라우트
    tunnel: 터널
    ingress: 인그레스
    gateway: 게이트웨이
    reply: 응답
    kubectl: 'kubectl'
    apiServer: 'API 서버'
    kubelet: 'kubelet'
    logFile: '로그 파일'
  events:
    sent: '{ip}'
    resolved: '{name} = {address}'
    noName: '{name}의 주소 없음'
    noNameOnHost: 호스트의 리졸버에 {name}의 주소 없음
    noNameAt: '{server}에 {name}의 주소 없음'
    dnsError: '{name} 조회 결과 {status}'
    rewritten: 포트 {port} → {to}
    noEndpoints: '준비된 엔드포인트 없음: 거부됨'
    noLocalEndpoint: '이 노드에 엔드포인트 없음(Local 정책): 폐기됨'
    localPolicy: '{field} Local, 이 노드에 파드 없음: 폐기됨'
    notReady: '파드가 준비되지 않음: 거부됨'
    staleEndpoint: '오래된 규칙: 포트 {port} → {to}'
    staleRefused: 'kube-proxy가 규칙을 갱신하지 않음: 거부됨'
    noPort: '{port}/{protocol} 포트의 규칙 없음: 응답 없음'
    staleRules: 'kube-proxy가 규칙을 쓰지 않음: 응답 없음'
    noPing: 'ping에 맞는 규칙 없음: 응답 없음'
    allowedEgress: 이그레스 허용
    allowedIngress: 인그레스 허용
    deniedEgress: '{policies}에서 {to} 이그레스를 허용하지 않음: 폐기됨'
    deniedIngress: '{policies}에서 인그레스를 허용하지 않음: 폐기됨'
    firewallDrop: '{host}의 iptables가 폐기함'
    kernelDrop: '{host}의 커널 설정 때문에 유실됨'
    rejected: '{host}의 iptables가 거부함'
    bridged: '{link}, 같은 노드'
    routed: '{range} → {link}'
    tunneled: VXLAN → {to}
    unroutable: 클러스터 밖에서는 {ip} 경로 없음
    accepted: 포트 {port} 열림
    echoed: ping에 응답
    refused: '포트 {port}에서 수신하는 프로세스 없음: 거부됨'
    timeout: 응답 없음
    unreachable: 이 주소의 파드나 호스트 없음
    responded: '{status} 반환'
    noResponse: 올바른 HTTP 응답 없음
    late: 클라이언트의 제한 시간 안에 응답 없음
    noTls: 'TLS 핸드셰이크 실패: TLS를 쓰지 않는 포트'
    tlsVersion: 'TLS 핸드셰이크 실패: 공통 버전 없음'
    tlsName: 'TLS 핸드셰이크 실패: 알 수 없는 서버 이름'
    untrusted: TLS 핸드셰이크 실패
    badCertificate: 'TLS 검증 실패: {problem}'
    wrongName: 인증서가 {name}에 유효하지 않음
    proxied: '{url} 전달'
    noRule: '{url}에 맞는 규칙 없음: {status}'
    matched: '{url} → {name}'
    proxyError: '{url} 전달 후 {status} 반환'
    plainHttp: 'HTTPS 포트에 HTTP 요청: {status}'
    clientDenied: '허용되지 않은 클라이언트 주소: {status}'
    unauthenticated: '유효한 자격 증명 없음: {status}'
    tooLarge: '요청 본문이 너무 큼: {status}'
    badRule: '{url}의 설정이 잘못됨: {status}'
    noService: '네임스페이스 {namespace}에 없음: {status}'
    noServicePort: '포트 {port} 없음: {status}'
    noGrant: '네임스페이스 {namespace}에 맞는 ReferenceGrant 없음: {status}'
    emptyBackend: '준비된 엔드포인트 없음: {status}'
    noBackendAddress: 'externalName의 주소 없음: {status}'
    noBackend: '{url}의 엔드포인트 없음: {status}'
    badBackend: '{url}의 백엔드가 잘못됨: {status}'
    unreached: 도달하지 못함
    logRequested: '로그 요청'
    kubeletCalled: '파드의 노드 호출'
    noKubelet: '포트 {port}에 연결할 수 없음'
    logRead: '/var/log/pods에 있음'
  cordoned: '차단됨'
  runs: '{pods} 실행 중'
  filtered: '필터링됨: {reason}'
  score: '{score}점'
  onlyNode: '유일하게 적합한 노드'

# Korean for the text whose English original is not in locales/en.yaml: the titles of skills, exams, families of
# generated tasks, pages, drills and faults, and the advice in src/practice/session/exams/. A missing entry is shown in English.
advice:
  perfect-score: 모든 문제에서 만점을 받았습니다.
  lost-most: '{weight}점 중 {lost}점을 잃은 {domain} 영역에서 감점이 가장 컸습니다.'
  took-too-long: >-
    {tasks}번 문제에서 목표 시간을 모두 {minutes}분 넘겼습니다. {n}번 문제는 {time}분(목표 {target}분)이 걸렸고 {weight}점 중
    {earned}점을 받았습니다. 목표 시간이 지나면 표시해 두고 다음 문제로 넘어가세요.
  wasted-time: '{tasks}번 문제에 {minutes}분을 썼지만 점수를 얻지 못했습니다.'
  never-opened: >-
    {tasks}번 문제({weight}점)를 열지 않았습니다. 시험 시간의 4분의 1이 지나기 전에 모든 문제를 읽고, 짧고 배점이 높은 문제부터 푸세요.
  pace: 1점당 평균 {average}이 걸렸습니다. {minutes}분 안에 {pass}점을 받으려면 평균 {needed} 이하여야 합니다.
  ended-early: '{minutes}분을 남기고 제출했습니다. 남는 시간에는 문제를 다시 읽고 결과를 확인하세요.'
  done-but-incorrect: '{tasks}번 문제는 완료로 표시했지만 감점되었습니다. 완료로 표시하기 전에 kubectl로 결과를 확인하세요.'
  barely-attempted: 문제 {total}개 중 {opened}개만 열고 일찍 제출해서 분석할 데이터가 부족합니다.
mistakes:
  namespace: >-
    오브젝트를 잘못된 네임스페이스에 만들었습니다({tasks}번 문제, 이전 {before}회). 문제를 시작할 때마다
    `kubectl config set-context --current --namespace NAME`을 실행하세요.
  machine: 잘못된 호스트에서 변경했습니다({tasks}번 문제, 이전 {before}회). 변경하기 전에 프롬프트의 호스트 이름을 확인하세요.
  name: 오브젝트 이름을 잘못 입력했습니다({tasks}번 문제, 이전 {before}회). 이름은 문제에서 복사하세요.
  file: 파일의 이름이나 위치가 틀렸습니다({tasks}번 문제, 이전 {before}회). 경로는 문제에서 복사하세요.
  unwritten: 필요한 파일이 없거나 비어 있습니다({tasks}번 문제, 이전 {before}회). 넘어가기 전에 출력 파일이 필요한지 확인하세요.
  anew: 오브젝트를 수정하지 않고 다시 만들었습니다({tasks}번 문제, 이전 {before}회). `kubectl edit`, `patch`, `set`으로 수정하세요.
  changed: 그대로 두어야 할 리소스를 수정하거나 삭제했습니다({tasks}번 문제, 이전 {before}회). 문제가 요구하는 것만 변경하세요.
  reboot: >-
    변경 사항이 재부팅 후에 유지되지 않았습니다({tasks}번 문제, 이전 {before}회). 설정은 /etc 아래의 파일에 저장하고, 서비스는
    `systemctl enable`로 활성화하세요.
  allowed: 필요 이상의 권한을 부여했습니다({tasks}번 문제, 이전 {before}회). `kubectl auth can-i --as`로 다른 작업이 거부되는지 확인하세요.
  check/authz: RBAC 권한에서 반복해서 감점되었습니다({tasks}번 문제, 이전 {before}회).
  check/probe: 네트워크 연결에서 반복해서 감점되었습니다({tasks}번 문제, 이전 {before}회).
  check/dns: DNS 조회에서 반복해서 감점되었습니다({tasks}번 문제, 이전 {before}회).
  check/file: 출력 파일에서 반복해서 감점되었습니다({tasks}번 문제, 이전 {before}회).
  check/host: 호스트 설정에서 반복해서 감점되었습니다({tasks}번 문제, 이전 {before}회).
  check/reboot: 재부팅 후 설정 유지에서 반복해서 감점되었습니다({tasks}번 문제, 이전 {before}회).
  check/history: 작업 내내 지켜야 하는 조건에서 반복해서 감점되었습니다({tasks}번 문제, 이전 {before}회).
suggestions:
  recommended: 추천
  lost-points: '{weight}점 중 {lost}점 감점'
  never-opened: '{weight}점, 열지 않음'
  related: '{n}번 문제 관련'
exams:
  mock-a: '모의고사 A: 마이그레이션, 패키징, 네트워킹'
  mock-b: '모의고사 B: 클러스터 수명 주기와 플랫폼'
  mock-c: '모의고사 C: 심화 트러블슈팅'
  mock-d: '모의고사 D: 실제 시험보다 어려움'
  mock-e: '모의고사 E: 최종 리허설'
  generated: 생성형 모의고사
  random: 무작위 모의고사
  custom: 맞춤 시험
  placement: 진단 테스트
skills:
  inspect-resources: 오브젝트와 이벤트 확인
  pod-failures: 파드 장애 해결
  kubelet: kubelet 장애 해결
  node-health: 호스트와 런타임 장애 해결
  apiserver: API 서버 장애 해결
  etcd: etcd 장애 해결
  scheduler-controllers: 스케줄러와 컨트롤러 장애 해결
  certificates: 클러스터 인증서
  resource-usage: 리소스 사용량 모니터링
  output-formats: JSONPath, 열 지정, 정렬
  container-logs: 컨테이너 로그 읽기
  crictl: crictl로 컨테이너 확인
  service-failures: 서비스 장애 해결
  dns-failures: DNS 장애 해결
  node-networking: kube-proxy와 CNI 장애 해결
  rbac: 롤과 바인딩
  service-accounts: 서비스어카운트
  kubeconfig: 사용자와 kubeconfig 파일
  host-preparation: kubeadm용 호스트 준비
  kubeadm: kubeadm으로 클러스터 생성과 조인
  static-pods: 스태틱 파드와 컨트롤 플레인 플래그
  cluster-upgrade: 클러스터 업그레이드
  node-maintenance: 노드 cordon과 drain
  etcd-backup: etcd 백업과 복원
  high-availability: 고가용성 컨트롤 플레인
  helm: Helm
  kustomize: Kustomize
  extension-interfaces: CNI, CSI, CRI
  crds: CRD와 오퍼레이터
  api-discovery: kubectl explain으로 API 탐색
  pod-connectivity: 파드 간 연결
  network-policies: 인그레스 네트워크폴리시
  egress-policies: 이그레스 네트워크폴리시
  services: ClusterIP 서비스
  external-services: NodePort와 LoadBalancer 서비스
  endpoints: 엔드포인트와 헤드리스 서비스
  gateways: 게이트웨이
  http-routes: HTTPRoute
  ingress: 인그레스
  coredns: CoreDNS 설정
  service-dns: 서비스와 파드의 DNS
  deployments: 디플로이먼트 생성과 스케일링
  rollouts: 롤링 업데이트와 롤백
  configmaps: 컨피그맵
  secrets: 시크릿
  autoscaling: 파드 오토스케일링
  pods: 파드와 사이드카 컨테이너
  manifests: 매니페스트 작성과 편집
  probes: 컨테이너 프로브
  jobs: 잡과 크론잡
  daemonsets-statefulsets: 데몬셋과 스테이트풀셋
  resources: 리소스 요청, 제한, 쿼터
  pod-placement: 어피니티, 분산, 우선순위
  taints: 테인트와 톨러레이션
  pod-security: 파드 보안과 어드미션
  storage-classes: 스토리지클래스와 프로비저닝
  volumes: 볼륨 유형과 마운트
  access-modes: 접근 모드
  reclaim-policies: 반환 정책
  persistent-volumes: 퍼시스턴트볼륨과 PVC
families:
  gen-cluster: 클러스터 설치와 유지 관리
  gen-network-policy: 네트워크폴리시
  gen-packaging: Helm, Kustomize, CRD
  gen-queries: 로그, 이벤트, 조회
  gen-rbac: RBAC과 서비스어카운트
  gen-routing: 인그레스와 Gateway API
  gen-scheduling: 스케줄링과 어드미션
  gen-services: 서비스와 DNS
  gen-storage: 스토리지
  gen-workloads: 워크로드
pages:
  kubectl: kubectl 빠른 참조
  output: '출력: JSONPath, 열, 정렬'
  exam-technique: 시험 요령
  changing: '오브젝트 수정: apply, edit, patch'
  vim: vim으로 YAML 편집
  storage-classes: 스토리지클래스
  persistent-volumes: 퍼시스턴트볼륨과 PVC
  volumes: 볼륨과 볼륨 유형
  access-modes: 접근 모드와 반환 정책
  pod-connectivity: 파드 간 연결
  services: 서비스
  gateway-api: 게이트웨이 API
  dns: 서비스와 파드의 DNS
  network-policies: 네트워크폴리시
  ingress: 인그레스
  coredns: CoreDNS 설정
  pods: 파드 장애 해결
  logs: 컨테이너 로그
  control-plane: 컨트롤 플레인 장애 해결
  nodes: NotReady 노드 장애 해결
  kubelet: kubelet 설정
  usage: 리소스 사용량과 이벤트
  crictl: 'crictl: 노드의 컨테이너 확인'
  static-pods: 스태틱 파드
  service-faults: 서비스 장애 해결
  certificates: 클러스터 인증서
  operators: 오퍼레이터
  kubeadm-join: 'kubeadm: 노드 추가와 제거'
  prepare-machines: kubeadm용 호스트 준비
  etcd-backup: 'etcd: 백업과 복원'
  control-plane-settings: 'kubeadm: 컨트롤 플레인 플래그'
  certificate-signing: 사용자 클라이언트 인증서
  kubeadm-upgrade: 'kubeadm: 클러스터 업그레이드'
  rbac: 'RBAC: 롤과 바인딩'
  service-accounts: 서비스어카운트와 토큰
  helm: Helm
  kustomize: Kustomize
  extension-interfaces: '확장 인터페이스: CRI, CNI, CSI'
  pod-networks: 파드 네트워크 애드온
  custom-resources: 커스텀 리소스와 CRD
  node-maintenance: '노드 유지 관리: cordon과 drain'
  high-availability: 고가용성 컨트롤 플레인
  kubeadm-init: 'kubeadm: 클러스터 생성'
  secrets: 시크릿
  jobs: 잡과 크론잡
  node-affinity: 노드 셀렉터와 노드 어피니티
  deployments: '디플로이먼트: 롤아웃과 롤백'
  pod-security: 파드 시큐리티 어드미션
  taints: 테인트와 톨러레이션
  sidecars: 초기화 컨테이너와 사이드카
  topology-spread: 토폴로지 분산과 안티 어피니티
  autoscaling: 수평 파드 오토스케일링
  resources: 리소스 요청과 제한
  priority: 파드 우선순위와 선점
  daemonsets: 데몬셋
  configmaps: 컨피그맵
  statefulsets: 스테이트풀셋
  quotas: 리소스쿼터와 리밋레인지
  probes: 컨테이너 프로브
# A title that consists of words of the drill's solution, such as `rollout undo`, needs no entry.
drills:
  dr-run-pod-command: run -- 명령
  dr-dryrun-variable: --dry-run용 변수
  dr-ingress: create ingress
  dr-endpoints-count: get endpoints
  dr-ingress-tls: create ingress (TLS)
  dr-untaint-node: taint 키-
  dr-manual-schedule: nodeName
  dr-priorityclass: create priorityclass
  dr-cronjob: create cronjob
  dr-cronjob-suspend: 크론잡 일시 중지
  dr-job-parallel: completions
  dr-pvc-bind: PVC 바인딩
  dr-pv-release: claimRef 제거
  dr-edit-indent: 들여쓰기 수정
  dr-edit-shift-block: 블록 들여쓰기
  dr-edit-tabs: 탭 바꾸기
  dr-edit-quote-number: 값에 따옴표 넣기
  dr-edit-emptydir: emptyDir 볼륨 추가
  dr-edit-configmap-volume: 컨피그맵 마운트
  dr-edit-readiness-probe: 준비성 프로브 추가
  dr-edit-liveness-probe: 활성 프로브 추가
  dr-edit-resources: 리소스 추가
  dr-edit-toleration: 톨러레이션 추가
  dr-edit-second-container: 컨테이너 추가
  dr-edit-sidecar: 사이드카로 바꾸기
  dr-edit-run-as-user: 보안 컨텍스트 추가
  dr-edit-secret-env: secretKeyRef 추가
  dr-edit-selector: 셀렉터 맞추기
  dr-edit-api-version: apiVersion 수정
  dr-edit-daemonset: 데몬셋으로 변환
  dr-edit-network-policy: 인그레스 규칙 추가
  dr-vim-delete-to-end: dG
  dr-vim-copy-lines: yy와 p
  dr-vim-substitute: ':%s'
  dr-vim-indent-pasted: V와 >
  dr-vim-block-select: Ctrl-V
  dr-sort-by-age: get --sort-by (생성 시각)
  dr-sort-restarts: get --sort-by (재시작 횟수)
  dr-jsonpath-images: 중복 없는 이미지 목록
  dr-node-internal-ips: 노드 주소
  dr-logs-previous: logs --previous
  dr-jsonpath-pod-ip: 필드 하나
  dr-jsonpath-node-port: 목록 인덱스
  dr-jsonpath-containers: 와일드카드 [*]
  dr-jsonpath-filter: 이름으로 필터링
  dr-jsonpath-condition: 컨디션 필터링
  dr-jsonpath-dotted-key: 점 이스케이프
  dr-jsonpath-select-items: 목록 필터링
  dr-jsonpath-node-info: 모든 노드
  dr-jsonpath-taints: 테인트 키
  dr-jsonpath-last-item: 마지막 항목
  dr-explain-api-version: apiVersion 찾기
  dr-explain-values: 유효한 값 찾기
  dr-explain-and-set: 필드를 찾아 설정
  dr-log-path: 컨테이너 로그 파일
  dr-patch-json: label 키-
  dr-context-use: config use-context
  dr-lookup-pv: PersistentVolume
  dr-lookup-pvc: PersistentVolumeClaim
  dr-lookup-mount: PVC를 쓰는 파드
  dr-lookup-deny: 기본 거부
  dr-lookup-allow: 클라이언트 하나만 허용
  dr-lookup-route: HTTPRoute
  dr-lookup-affinity: 노드 어피니티
  dr-lookup-spread: 토폴로지 분산
  dr-lookup-sidecar: 사이드카 컨테이너
  dr-lookup-downward: 다운워드 API
  dr-lookup-hpa: 스케일 다운 동작
faults:
  apiserver-certificate-missing: kube-apiserver의 서버 인증서가 없음
  apiserver-etcd-ca: kube-apiserver가 잘못된 CA로 etcd를 검증함
  kubelet-certificate-authority: API 서버가 kubelet의 자체 서명 인증서를 검증하지 못함
  kubelet-certificate-missing: kubelet의 클라이언트 인증서가 없음
  kubelet-client-ca: kubelet이 클라이언트용 CA 인증서를 찾지 못함
  kubelet-client-certificate: API 서버가 kubelet에 클라이언트 인증서를 제시하지 않음
  kubelet-server-ca: kubelet이 잘못된 CA로 API 서버를 검증함
  kubelet-serving-certificate: kubelet의 서버 인증서가 승인되지 않음
  metrics-server-tls: metrics-server가 kubelet의 인증서를 신뢰하지 않음
  apiserver-admission-plugin: kube-apiserver가 존재하지 않는 어드미션 플러그인을 활성화함
  apiserver-etcd-port: kube-apiserver가 잘못된 etcd 포트에 연결함
  apiserver-flag: kube-apiserver가 알 수 없는 플래그로 시작됨
  apiserver-memory-limit: kube-apiserver의 메모리 제한이 너무 낮음
  apiserver-yaml: kube-apiserver의 매니페스트가 올바른 YAML이 아님
  controller-disabled: 레플리카셋 컨트롤러가 비활성화됨
  controller-manager-missing: kube-controller-manager의 매니페스트가 없음
  endpointslice-controller-disabled: 엔드포인트슬라이스 컨트롤러가 비활성화됨
  etcd-database: etcd의 데이터베이스 파일이 손상됨
  etcd-image: etcd의 이미지가 존재하지 않음
  etcd-key-path: etcd가 개인 키를 찾지 못함
  etcd-memory-request: etcd의 메모리 요청이 제한보다 큼
  kubelet-api-binding: API 서버에 kubelet API 사용 권한이 없음
  metrics-apiservice: 메트릭 API가 잘못된 서비스에 등록됨
  metrics-server-port: metrics-server의 수신 포트가 프로브와 서비스의 포트와 다름
  metrics-server-stopped: metrics-server의 레플리카가 0개임
  metrics-service: 메트릭 API의 서비스가 어떤 파드도 선택하지 않음
  node-authorizer: Node 인가 모드가 활성화되지 않음
  scheduler-binding: kube-scheduler가 권한을 잃음
  scheduler-command: kube-scheduler의 매니페스트가 존재하지 않는 명령을 실행함
  scheduler-cpu-request: kube-scheduler가 노드의 용량보다 많은 CPU를 요청함
  scheduler-kubeconfig: kube-scheduler가 kubeconfig를 찾지 못함
  static-pod-path: kubelet이 잘못된 디렉터리에서 스태틱 파드를 읽음
  cluster-zone: CoreDNS의 클러스터 도메인이 잘못됨
  coredns-binding: CoreDNS에 서비스 목록 조회 권한이 없음
  coredns-stopped: CoreDNS의 레플리카가 0개임
  corefile-syntax: Corefile에 알 수 없는 지시어가 있음
  dns-policy: 파드가 노드의 DNS 서버를 사용함
  forward-loop: CoreDNS가 쿼리를 자신에게 전달함
  kube-dns-port: kube-dns 서비스가 잘못된 포트로 전달함
  kube-dns-selector: kube-dns 서비스가 어떤 파드도 선택하지 않음
  kubelet-cluster-dns: kubelet이 파드에 잘못된 DNS 서버를 설정함
  service-name: 클라이언트가 잘못된 네임스페이스의 서비스 이름을 사용함
  bridge-module: 부팅할 때 br_netfilter 모듈이 로드되지 않음
  disk-full: 노드의 디스크가 거의 가득 참
  eviction-threshold: kubelet의 메모리 축출 임계값이 항상 초과됨
  ip-forward: 노드의 IP 포워딩이 비활성화됨
  kubelet-binary: kubelet 유닛의 바이너리 경로가 잘못됨
  kubelet-config-type: kubelet 설정값의 타입이 잘못됨
  kubelet-flag: kubelet이 제거된 플래그로 시작됨
  kubelet-hostname: kubelet이 다른 노드 이름으로 실행됨
  kubelet-port-blocked: 방화벽 규칙이 kubelet의 포트를 차단함
  kubelet-resolver-file: kubelet의 리졸버 파일이 존재하지 않음
  kubelet-server-port: kubelet이 잘못된 API 서버 포트에 연결함
  kubelet-stopped: kubelet이 중지되고 비활성화됨
  max-pods: kubelet이 허용하는 파드 수가 너무 적음
  node-resolver: 노드의 DNS 서버가 응답하지 않음
  overlay-blocked: 방화벽 규칙이 오버레이 네트워크의 트래픽을 차단함
  reserved-memory: kubelet이 노드의 용량보다 많은 메모리를 예약함
  swap-enabled: 노드에 스왑이 활성화됨
  egress-dns: 이그레스 정책이 DNS를 허용하지 않음
  ingress-denied: 네트워크폴리시가 파드를 격리하고, 클라이언트를 허용하는 정책이 없음
  limit-range: 리밋레인지의 기본 제한이 파드의 요청보다 낮음
  namespace-label: 네트워크폴리시가 선택하는 레이블이 네임스페이스에 없음
  pod-security: 파드 템플릿이 네임스페이스의 파드 시큐리티 스탠다드를 위반함
  policy-peer: 네트워크폴리시가 허용하는 레이블이 클라이언트에 없음
  policy-port: 네트워크폴리시가 파드 포트 대신 서비스 포트를 허용함
  quota-exhausted: 리소스쿼터에 롤아웃의 추가 파드를 위한 여유가 없음
  quota-requires-limits: 리소스쿼터가 요구하는 CPU 제한이 파드에 없음
  webhook-backend: 실패 시 요청을 거부하는 어드미션 웹훅에 백엔드가 없음
  binding-subject: 롤바인딩이 잘못된 네임스페이스의 서비스어카운트를 지정함
  role-api-group: 롤의 API 그룹이 잘못됨
  role-verb: 애플리케이션에 필요한 동사가 롤에 없음
  service-account-missing: 디플로이먼트의 서비스어카운트가 존재하지 않음
  token-not-mounted: 서비스어카운트 토큰이 마운트되지 않음
  cni-config-missing: 노드에 CNI 설정이 없음
  cni-plugin-missing: 노드에 CNI 플러그인 바이너리가 없음
  containerd-config: containerd의 설정이 올바른 TOML이 아님
  containerd-masked: containerd가 마스킹됨
  containerd-stopped: containerd가 중지되고 비활성화됨
  cri-disabled: containerd의 CRI 플러그인이 비활성화됨
  pod-cidr: 네트워크 플러그인의 파드 CIDR이 잘못됨
  runc-missing: containerd가 runc를 찾지 못함
  runtime-endpoint: kubelet이 잘못된 런타임 소켓에 연결함
  sandbox-image: 샌드박스 이미지가 존재하지 않음
  anti-affinity: 필수 안티 어피니티 때문에 롤아웃의 추가 파드를 배치할 노드가 없음
  disruption-budget: PodDisruptionBudget이 중단을 전혀 허용하지 않음
  host-port: 호스트 포트 때문에 롤아웃의 추가 파드를 배치할 노드가 없음
  node-cordoned: 유지 관리 후에도 노드가 cordon 상태임
  node-selector: 노드 셀렉터와 일치하는 노드가 없음
  node-taint: 노드에 유지 관리용 테인트가 남아 있음
  overlapping-budgets: PodDisruptionBudget 두 개가 같은 파드를 선택함
  requests-too-large: 파드의 리소스 요청을 수용할 노드가 없음
  scheduler-name: 파드가 실행 중이 아닌 스케줄러를 지정함
  scheduling-gate: 스케줄링 게이트가 새 파드를 막음
  external-traffic-local: 서비스가 파드가 있는 노드에서만 외부 트래픽을 받음
  ingress-backend: 인그레스가 서비스에 없는 포트를 참조함
  ingress-class: 인그레스가 존재하지 않는 인그레스클래스를 참조함
  ingress-host: 인그레스 규칙의 호스트 이름이 잘못됨
  kube-proxy-config: kube-proxy가 설정을 읽지 못함
  kube-proxy-selector: kube-proxy가 일부 노드에서 실행되지 않음
  kube-proxy-server: kube-proxy가 잘못된 API 서버 포트에 연결함
  listener-hostname: 게이트웨이의 리스너가 다른 도메인을 받음
  node-port-changed: NodePort 서비스의 포트가 클라이언트가 쓰는 포트와 다름
  reference-grant: 라우트의 백엔드 사용을 허용하는 ReferenceGrant가 없음
  route-parent: HTTPRoute가 존재하지 않는 리스너를 참조함
  service-missing: 서비스가 존재하지 않음
  service-port-name: 서비스가 파드에 정의되지 않은 포트 이름을 참조함
  service-port: 서비스의 포트가 클라이언트가 쓰는 포트와 다름
  service-protocol: 서비스가 TCP 애플리케이션에 UDP를 사용함
  service-selector: 서비스의 셀렉터와 일치하는 파드가 없음
  service-target-port: 서비스가 수신 중인 프로세스가 없는 포트로 전달함
  claim-access-mode: PVC가 퍼시스턴트볼륨에 없는 접근 모드를 요청함
  claim-class: PVC가 존재하지 않는 스토리지클래스를 요청함
  claim-name: 파드가 존재하지 않는 PVC를 참조함
  claim-size: PVC가 퍼시스턴트볼륨보다 큰 용량을 요청함
  configmap-volume: 볼륨이 존재하지 않는 컨피그맵을 참조함
  default-class: 클러스터에 기본 스토리지클래스가 없음
  mount-path: 볼륨이 잘못된 경로에 마운트됨
  provisioner-binding: 볼륨 프로비저너에 권한이 없음
  provisioner-config: 볼륨 프로비저너의 컨피그맵이 없음
  provisioner-name: 기본 스토리지클래스가 존재하지 않는 프로비저너를 지정함
  provisioner-stopped: 볼륨 프로비저너가 실행 중이 아님
  volume-node: 파드가 볼륨에 접근할 수 없는 노드로 제한됨
  volume-released: 퍼시스턴트볼륨이 삭제된 PVC에 여전히 예약되어 있음
  config-syntax: 애플리케이션 설정에 구문 오류가 있음
  container-command: 컨테이너의 명령이 이미지에 없음
  cronjob-suspended: 크론잡이 일시 중지됨
  database-password: 시크릿의 데이터베이스 비밀번호가 잘못됨
  deployment-paused: 디플로이먼트가 일시 중지됨
  env-missing: 필수 환경 변수가 설정되지 않음
  image-pull-never: 풀 정책 때문에 노드에 없는 이미지를 가져오지 못함
  image-tag: 이미지 태그가 존재하지 않음
  init-wait: 초기화 컨테이너가 존재하지 않는 서비스를 조회함
  job-deadline: 파드가 끝나기 전에 잡의 기한이 만료됨
  job-sidecar: 두 번째 컨테이너 때문에 잡이 완료되지 않음
  memory-limit: 컨테이너의 메모리 제한이 너무 낮음
  port-conflict: 파드의 두 컨테이너가 같은 포트에서 수신함
  read-only-root: 애플리케이션이 읽기 전용 루트 파일 시스템에 쓰려고 함
  readiness-path: 준비성 프로브가 인증이 필요한 경로를 요청함
  readiness-port: 준비성 프로브가 잘못된 포트를 검사함
  run-as-root: root로 실행하면 안 되는 컨테이너에 사용자 0이 설정됨
  scaled-to-zero: 디플로이먼트의 레플리카가 0개임
  secret-key: 컨테이너가 존재하지 않는 시크릿 키를 참조함
  stale-secret: 실행 중인 파드가 시크릿의 이전 값을 사용함

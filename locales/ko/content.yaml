# Korean for the text whose English original is not in locales/en.yaml: the titles of skills, exams, families of
# generated tasks, pages, drills and faults, the summaries of pages, the tips of drills, and the advice in
# src/practice/session/exams/. A missing entry is shown in English.
advice:
  perfect-score: 모든 문제에서 만점을 받았습니다.
  out-of-time: 속도 때문에 가장 많이 감점되었습니다. 시간이 없어 풀지 못한 문제에서 {unreached}점, 나머지에서 {other}점을 잃었습니다. 드릴로 속도를 기르세요.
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
slips:
  namespace:
    title: 잘못된 네임스페이스
    mistake: 오브젝트를 잘못된 네임스페이스에 만들었습니다
    habit: '동사보다 네임스페이스를 먼저 입력하세요: `k -n NAMESPACE create ...`'
    examTip: '문제를 시작할 때마다 `kubectl config set-context --current --namespace NAME`을 실행하세요.'
  machine:
    title: 잘못된 호스트
    mistake: 잘못된 호스트에서 변경했습니다
    habit: '프롬프트의 호스트와 명령의 노드를 문제와 비교하세요.'
    examTip: '변경하기 전에 프롬프트의 호스트 이름을 확인하세요.'
  name:
    title: 잘못된 이름
    mistake: 오브젝트 이름을 잘못 입력했습니다
    habit: '이름은 문제에서 복사하세요.'
  file:
    title: 잘못된 파일
    mistake: 파일의 이름이나 위치가 틀렸습니다
    habit: '경로는 문제에서 복사하세요.'
  unwritten:
    title: 빈 답안 파일
    mistake: 필요한 파일이 없거나 비어 있습니다
    habit: '답안 파일을 쓴 뒤 `cat`으로 확인하세요.'
    examTip: '넘어가기 전에 출력 파일이 필요한지 확인하세요.'
  anew:
    title: 오브젝트 재생성
    mistake: 오브젝트를 수정하지 않고 다시 만들었습니다
    habit: '`kubectl edit`, `patch`, `set`으로 수정하세요.'
  changed:
    title: 불필요한 변경
    mistake: 그대로 두어야 할 리소스를 수정하거나 삭제했습니다
    habit: '문제가 요구하는 것만 변경하세요.'
  reboot:
    title: 재부팅 후 사라짐
    mistake: 변경 사항이 재부팅 후에 유지되지 않았습니다
    habit: '설정은 /etc 아래의 파일에 저장하고, 서비스는 `systemctl enable`로 활성화하세요.'
  allowed:
    title: 과도한 권한
    mistake: 필요 이상의 권한을 부여했습니다
    habit: '`kubectl auth can-i --as`로 다른 작업이 거부되는지 확인하세요.'
  value:
    title: 틀리거나 빠진 값
    mistake: 값이 문제와 달랐습니다
    habit: 'Enter를 누르기 전에 문제의 값을 하나씩 명령과 비교하세요.'
  unapplied:
    title: 적용하지 않은 수정
    mistake: 수정한 내용을 적용하지 않았거나 재시작하지 않았습니다
    habit: '파일을 저장한 뒤에는 적용하거나, 그 파일을 읽는 프로그램을 재시작하세요.'
  error:
    title: 놓친 오류
    mistake: 명령이 실패했지만 다시 실행하지 않았습니다
    habit: '다음 명령을 입력하기 전에 출력을 읽으세요.'
  unverified:
    title: 확인하지 않음
    mistake: 틀린 답안을 확인하지 않았습니다
    habit: '문제마다 `kubectl describe`처럼 결과를 보여 주는 명령으로 마무리하세요.'
  omitted:
    title: 요구 사항 누락
    mistake: 번호가 붙은 요구 사항 하나를 빠뜨렸습니다
    habit: 제출하기 전에 문제를 다시 읽고 번호가 붙은 항목을 하나씩 확인하세요.
mistakes:
  slip: '{mistake}({tasks}번 문제, 이전 {before}회). {habit}'
  skill: '"{skill}" 역량에서 반복해서 감점되었습니다({tasks}번 문제, 이전 {before}회).'
suggestions:
  recommended: 추천
  lost-points: '{weight}점 중 {lost}점 감점'
  never-opened: '{weight}점, 열지 않음'
  not-attempted: '{weight}점, 시도하지 않음'
  related: '{n}번 문제 관련'
  new-topic: '{n}번 문제의 주제가 처음이라면'
exams:
  mock-a: '모의고사 A: 마이그레이션, 패키징, 네트워킹'
  mock-b: '모의고사 B: 클러스터 수명 주기와 플랫폼'
  mock-c: '모의고사 C: 심화 트러블슈팅'
  mock-d: '모의고사 D: 가장 어려운 문제'
  mock-e: '모의고사 E: 최종 리허설'
  generated: '{minutes}분 시험'
  hard: 고난도 시험
  random: 무작위 모의고사
  custom: 맞춤 시험
  topic: 주제별 새 문제
  placement: 첫 시험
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
  architecture: 클러스터 아키텍처
  kubectl: kubectl 빠른 참조
  output: '출력: JSONPath, 열, 정렬'
  exam-technique: 시험 요령
  glossary: 용어집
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
  pod-spec: 컨테이너 필드와 환경 변수
  sidecars: 초기화 컨테이너와 사이드카
  topology-spread: 토폴로지 분산과 안티 어피니티
  autoscaling: 수평 및 수직 파드 오토스케일링
  resources: 리소스 요청과 제한
  priority: 파드 우선순위와 선점
  daemonsets: 데몬셋
  configmaps: 컨피그맵
  statefulsets: 스테이트풀셋
  quotas: 리소스쿼터와 리밋레인지
  probes: 컨테이너 프로브
# Shorter than the first sentence of the page, so that it fits next to the title in 80 columns.
pageSummaries:
  architecture: '컨트롤 플레인과 노드의 컴포넌트가 하는 일입니다.'
  certificate-signing: 'CSR로 사용자 인증서를 요청합니다.'
  certificates: '컴포넌트는 인증서로 서로 인증합니다.'
  control-plane-settings: '매니페스트와 kubeadm 설정을 고칩니다.'
  custom-resources: 'CRD는 API에 리소스 유형을 추가합니다.'
  etcd-backup: '스냅샷은 모든 오브젝트를 백업합니다.'
  extension-interfaces: '플러그인으로 클러스터를 확장합니다.'
  helm: '차트로 앱을 설치하고 업그레이드합니다.'
  high-availability: '노드 3개 중 1개의 장애를 견딥니다.'
  kubeadm-init: '첫 컨트롤 플레인 노드를 구성합니다.'
  kubeadm-join: '호스트를 클러스터에 노드로 추가합니다.'
  kubeadm-upgrade: '마이너 버전을 하나씩 올립니다.'
  kustomize: '템플릿 없이 매니페스트를 수정합니다.'
  node-maintenance: '작업 전에 파드를 안전하게 축출합니다.'
  operators: '커스텀 리소스로 앱을 관리합니다.'
  pod-networks: '새 클러스터에는 CNI가 필요합니다.'
  prepare-machines: '커널 설정, 런타임, kubeadm이 필요합니다.'
  rbac: 'API 리소스에 대한 권한을 부여합니다.'
  service-accounts: '파드의 프로세스에 신원을 제공합니다.'
  changing: '기존 오브젝트를 수정하는 방법입니다.'
  exam-technique: '120분에 15~20문제, 합격선은 66%입니다.'
  glossary: '처음 열 개 튜토리얼에 나오는 기본 용어입니다.'
  kubectl: '명령형 명령으로 빠르게 생성합니다.'
  output: '-o로 형식을, --sort-by로 순서를 정합니다.'
  vim: '명령 몇 개면 빠르게 편집할 수 있습니다.'
  coredns: 'CoreDNS는 클러스터의 DNS 서버입니다.'
  dns: '모든 서비스에는 DNS 이름이 있습니다.'
  gateway-api: '인그레스를 잇는 트래픽 라우팅 API입니다.'
  ingress: '외부 HTTP 트래픽을 서비스로 보냅니다.'
  network-policies: '선택한 파드의 트래픽을 제어합니다.'
  pod-connectivity: '파드는 고유한 IP로 서로 통신합니다.'
  services: '파드에 고정 IP와 DNS 이름을 제공합니다.'
  access-modes: 'PV를 마운트할 수 있는 방식을 정합니다.'
  persistent-volumes: 'PV는 파드와 독립된 스토리지입니다.'
  storage-classes: '볼륨의 동적 프로비저닝을 정의합니다.'
  volumes: '파드가 선언하고 컨테이너가 마운트합니다.'
  control-plane: '컴포넌트는 스태틱 파드로 실행됩니다.'
  crictl: '런타임을 통해 컨테이너를 확인합니다.'
  kubelet: '모든 노드에서 systemd로 실행됩니다.'
  logs: '표준 출력과 표준 오류를 확인합니다.'
  nodes: 'kubelet이 문제를 알리거나 멈췄습니다.'
  pods: 'STATUS 열에서 디버깅을 시작합니다.'
  service-faults: '파드, 엔드포인트, IP, DNS를 점검합니다.'
  static-pods: 'kubelet이 파일에서 직접 실행합니다.'
  usage: 'kubectl top으로 사용량을 확인합니다.'
  autoscaling: 'HPA는 부하에 맞춰 스케일링합니다.'
  configmaps: '기밀이 아닌 설정을 저장합니다.'
  daemonsets: '대상 노드마다 파드를 하나씩 실행합니다.'
  deployments: '동일한 파드를 관리하고 업데이트합니다.'
  jobs: '파드를 완료될 때까지 실행합니다.'
  node-affinity: '레이블로 파드를 노드에 배치합니다.'
  pod-security: '네임스페이스 레이블로 기준을 정합니다.'
  priority: '파드의 스케줄링 우선순위를 정합니다.'
  probes: 'kubelet이 컨테이너의 상태를 검사합니다.'
  quotas: '네임스페이스의 리소스 총량을 제한합니다.'
  resources: '요청은 예약량, 제한은 상한입니다.'
  secrets: '비밀번호 같은 민감한 데이터를 저장합니다.'
  pod-spec: '파드와 워크로드의 파드 템플릿은 같은 필드를 씁니다.'
  sidecars: '앱보다 먼저, 또는 앱과 함께 실행됩니다.'
  statefulsets: '파드마다 고정 이름과 스토리지를 줍니다.'
  taints: '톨러레이션이 없는 파드의 배치를 막습니다.'
  topology-spread: '레플리카를 노드나 영역에 분산합니다.'
# A title that consists of words of the drill's solution, such as `rollout undo`, needs no entry.
drills:
  dr-crd-explain: explain CRD.필드
  dr-run-pod-command: run -- 명령
  dr-dryrun-variable: --dry-run용 변수
  dr-ingress: create ingress
  dr-endpoints-count: get endpointslices
  dr-ingress-tls: create ingress (TLS)
  dr-untaint-node: taint 키-
  dr-manual-schedule: nodeName
  dr-priorityclass: create priorityclass
  dr-cronjob: create cronjob
  dr-cronjob-suspend: 크론잡 일시 중지
  dr-job-parallel: completions
  dr-pvc-bind: PVC 바인딩
  dr-pv-release: claimRef 제거
  dr-generate-emptydir: emptyDir가 있는 새 파드
  dr-generate-resources: 리소스를 지정한 새 파드
  dr-generate-liveness-probe: 프로브가 있는 새 파드
  dr-generate-second-container: 컨테이너가 둘인 새 파드
  dr-generate-run-as-user: 사용자 ID를 지정한 새 파드
  dr-generate-secret-env: 시크릿 키를 쓰는 새 파드
  dr-generate-readiness-probe: 프로브가 있는 새 디플로이먼트
  dr-generate-configmap-volume: 컨피그맵을 쓰는 새 디플로이먼트
  dr-generate-toleration: 톨러레이션이 있는 새 디플로이먼트
  dr-generate-sidecar: 사이드카가 있는 새 디플로이먼트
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
  dr-vim-move-block: 블록 옮기기
  dr-vim-reorder: 목록 순서 바꾸기
  dr-vim-delete-entry: 컨테이너 삭제
  dr-vim-copy-container: 컨테이너 복사
  dr-vim-copy-rule: 롤 규칙 추가
  dr-vim-service-port: 서비스 포트 추가
  dr-vim-repair-paste: 붙여넣기 고치기
  dr-vim-strip-metadata: 내보낸 파일 정리
  dr-edit-missing-dash: 빠진 대시 추가
  dr-edit-missing-space: 콜론 수정
  dr-edit-unknown-field: 필드 이름 수정
  dr-edit-template-field: 파드 필드 옮기기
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
  dr-node-selector: nodeSelector 편집
  dr-rollout-strategy: maxSurge 편집
  dr-static-pod-create: 스태틱 파드 생성
  dr-static-pod-fix: 스태틱 파드 편집
  dr-log-path: 컨테이너 로그 파일
  dr-patch-json: label 키-
  dr-context-use: config use-context
  dr-lookup-claim-templates: volumeClaimTemplates
  dr-lookup-hpa-memory: 메모리 기준 오토스케일러
  dr-lookup-token: 프로젝티드 토큰
  dr-lookup-gatewayclass: GatewayClass
  dr-lookup-kustomization: secretGenerator가 있는 베이스
  dr-lookup-ephemeral: 임시 스토리지
  dr-lookup-https: HTTPS 리스너
  dr-lookup-grant: ReferenceGrant
  dr-lookup-stub-domain: 스텁 도메인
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
tips:
  dr-etcd-save: '인증서 경로는 `/etc/kubernetes/manifests/etcd.yaml`에 있습니다. 엔드포인트의 기본값은 `127.0.0.1:2379`입니다.'
  dr-etcd-keys: '`etcdutl`은 파일을 읽으므로 인증서가 필요 없습니다. `-w table`을 쓰면 열 이름이 표시됩니다.'
  dr-etcd-member: 'etcd에 보내는 모든 요청에는 같은 TLS 플래그 세 개가 필요합니다. `-w table`을 쓰면 열 이름이 표시됩니다.'
  dr-join-command: '`--print-join-command`는 엔드포인트, 새 토큰, CA 인증서 해시를 출력합니다. 토큰은 24시간 뒤에 만료됩니다.'
  dr-token-delete: '점 앞부분이 토큰의 ID입니다. 토큰은 `kube-system`의 `bootstrap-token-ID` 시크릿에 저장됩니다.'
  dr-certs-renew: '이름은 `kubeadm certs check-expiration`으로 확인합니다. 갱신한 뒤에는 컴포넌트를 재시작해야 인증서를 읽습니다.'
  dr-cert-end: '`-noout`은 인코딩된 인증서를 생략합니다. 다른 필드는 `-subject`, `-issuer`, `-text`로 봅니다.'
  dr-apt-newest: '`apt-cache madison`은 최신 버전부터 나열합니다. 쿠버네티스는 마이너 버전마다 패키지 저장소가 따로 있습니다.'
  dr-apt-hold: '`apt-mark showhold`는 고정된 패키지를 나열합니다. 업그레이드 전에 `apt-mark unhold`를 실행하고, 끝나면 다시 고정하세요.'
  dr-upgrade-plan: '`kubeadm upgrade plan`은 아무것도 업그레이드하지 않습니다. 출력의 끝부분에 `kubeadm upgrade apply` 명령이 나옵니다.'
  dr-crictl-sandbox: '`crictl pods`는 파드 샌드박스를, `crictl ps`는 컨테이너를 나열합니다. 어느 ID도 파드의 UID가 아닙니다.'
  dr-cm-literal: '키마다 `--from-literal`을 반복하세요. 쉼표를 쓰면 값의 일부가 됩니다.'
  dr-cm-file-key: '키의 기본값은 파일 이름입니다. 다른 키는 `--from-file=KEY=FILE`로 지정합니다.'
  dr-secret-generic: '값은 kubectl이 인코딩합니다. 작은따옴표로 감싸면 셸이 `!`와 `$`를 해석하지 않습니다.'
  dr-secret-tls: '`create secret tls`는 유형을 `kubernetes.io/tls`로 설정하고, 인증서와 키가 맞는지 검사합니다.'
  dr-secret-decode: '`data` 아래의 값은 base64로 인코딩되어 있습니다. `describe`는 크기만 보여 줍니다.'
  dr-immutable-cm: '`immutable`은 `data`와 같은 최상위 필드입니다. 되돌리려면 컨피그맵을 삭제하고 다시 만들어야 합니다.'
  dr-cm-env-file: '`--from-env-file`은 줄마다 키를 하나씩 만듭니다. `--from-file`은 파일 전체를 키 하나로 만듭니다.'
  dr-secret-update: '`stringData`는 평문을 받으므로 base64가 필요 없습니다.'
  dr-context-namespace: '`--current`는 현재 컨텍스트를 수정하므로 이름을 찾을 필요가 없습니다.'
  dr-context-list: '`-o name`은 이름만 출력합니다. 괄호로 묶으면 두 명령의 출력이 함께 리다이렉트됩니다.'
  dr-approve-csr: '`k get csr`은 요청과 그 컨디션을 나열합니다. 한 번 내린 결정은 되돌릴 수 없습니다.'
  dr-node-debug: '`status.nodeInfo`에는 커널, kubelet, 컨테이너 런타임의 버전이 있습니다. `-o wide`로도 볼 수 있습니다.'
  dr-patch-json: '`KEY-`는 레이블을 제거합니다. `label`과 `annotate`는 파드 템플릿이 아니라 디플로이먼트 자체의 메타데이터를 바꿉니다.'
  dr-resize-pod: '실행 중인 파드의 리소스는 `resize` 서브리소스로만 바꿀 수 있습니다.'
  dr-context-use: '`use`는 `use-context`의 별칭입니다. `--kubeconfig`가 없으면 kubectl은 기본 파일을 수정합니다.'
  dr-create-deploy: '`create deploy`는 `--replicas`와 `--port`를 받으므로 매니페스트가 필요 없습니다. 파드에는 `app=NAME` 레이블이 붙습니다.'
  dr-scale: '다른 네임스페이스에 같은 이름의 디플로이먼트가 있을 수 있으므로, 문제에 네임스페이스가 나오면 항상 `-n`을 쓰세요.'
  dr-scale-statefulset: '파드 이름이 `-0`, `-1`로 끝나면 스테이트풀셋입니다. 스케일 다운하면 번호가 가장 큰 파드부터 제거됩니다.'
  dr-set-image: '인수는 `CONTAINER=IMAGE` 형식입니다. 컨테이너 이름은 `k get deploy -o wide`로 확인합니다.'
  dr-set-env-from-cm: '`--from`은 키마다 참조를 추가하므로 새 파드는 현재 값을 받습니다. `secret/NAME`도 쓸 수 있습니다.'
  dr-set-resources: '`-c`가 없으면 `set resources`는 파드 템플릿의 모든 컨테이너를 바꿉니다.'
  dr-set-serviceaccount: '`set sa`는 서비스어카운트가 있는지 검사하지 않습니다. 없으면 레플리카셋이 파드를 만들지 못합니다.'
  dr-set-env: '레이블, 어노테이션, 테인트처럼 끝에 `-`를 붙이면 변수가 제거됩니다. `DEBUG=`는 값을 비울 뿐입니다.'
  dr-generate-emptydir: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. `volumeMounts`는 `name`에, `volumes`는 `containers`에 들여쓰기를 맞추세요.'
  dr-generate-resources: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. `resources: {}`가 이미 있으므로 필드를 다시 추가하지 말고 중괄호를 바꾸세요.'
  dr-generate-liveness-probe: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. `livenessProbe`의 들여쓰기를 `name`에 맞추세요. 이미 생성된 파드에는 프로브를 추가할 수 없습니다.'
  dr-generate-second-container: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. vim에서 `2yy`로 컨테이너의 처음 두 줄을 복사하고 `p`로 커서 아래에 붙여 넣습니다.'
  dr-generate-run-as-user: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. `--` 뒤의 내용은 모두 컨테이너에 전달되므로 이 플래그는 그 앞에 쓰세요.'
  dr-generate-secret-env: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. `env`의 들여쓰기를 `name`에 맞추세요.'
  dr-generate-readiness-probe: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. `periodSeconds`는 `httpGet`이 아니라 프로브의 필드입니다.'
  dr-generate-configmap-volume: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. `volumes`는 파드 템플릿의 필드이므로 `containers`에 들여쓰기를 맞추세요.'
  dr-generate-toleration: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. `tolerations`는 파드 템플릿의 필드이므로 `containers`에 들여쓰기를 맞추세요.'
  dr-generate-sidecar: '`--dry-run=client -o yaml`로 매니페스트를 생성하세요. 사이드카는 `restartPolicy: Always`가 있는 초기화 컨테이너입니다.'
  dr-edit-indent: '오류는 잘못된 줄이나 그 근처를 가리킵니다. vim에서 `:N`은 N번째 줄로 이동하고, `:set sw=2` 뒤의 `<<`는 공백 두 칸을 지웁니다.'
  dr-edit-shift-block: '컨테이너의 모든 필드를 `image`에 맞추세요. vim에서 `:set sw=2 et`를 실행하고 `V`와 `j`로 줄을 선택한 뒤 `>`로 들여씁니다.'
  dr-edit-tabs: 'vim에서 `:set list`는 탭을 `^I`로 표시합니다. `:set et ts=2`와 `:retab`을 차례로 실행하면 탭이 공백 두 칸으로 바뀝니다.'
  dr-edit-quote-number: '환경 변수의 값은 문자열이므로 숫자나 불리언은 따옴표로 감싸야 합니다.'
  dr-edit-emptydir: 'vim에서 `volumeMounts`는 `image`에, `volumes`는 `containers`에 들여쓰기를 맞추세요.'
  dr-edit-configmap-volume: 'vim에서 `volumeMounts`는 `image`에, `volumes`는 `containers`에 들여쓰기를 맞추세요.'
  dr-edit-readiness-probe: 'vim에서 `readinessProbe`의 들여쓰기를 `image`에 맞추세요. `periodSeconds`는 `httpGet`이 아니라 프로브의 필드입니다.'
  dr-edit-liveness-probe: 'vim에서 `livenessProbe`의 들여쓰기를 `image`에 맞추세요.'
  dr-edit-resources: 'vim에서 `resources`의 들여쓰기를 `image`에 맞추세요.'
  dr-edit-toleration: 'vim에서 `tolerations`의 들여쓰기를 `containers`에 맞추세요. 연산자의 기본값은 `Equal`입니다.'
  dr-edit-second-container: 'vim에서 첫 컨테이너의 두 줄을 `2yy`로 복사하고 `Gp`로 끝에 붙여 넣습니다.'
  dr-edit-sidecar: '사이드카는 자체 `restartPolicy`가 있는 초기화 컨테이너입니다. vim에서 이 필드의 들여쓰기를 `image`에 맞추세요.'
  dr-edit-run-as-user: '`securityContext`는 파드 전체에도, 컨테이너 하나에도 설정할 수 있습니다.'
  dr-edit-secret-env: 'vim에서 `env`의 들여쓰기를 `image`에 맞추세요.'
  dr-edit-selector: '파드 템플릿에는 셀렉터의 모든 레이블이 있어야 합니다. vim에서 `/TEXT`로 검색하고 `C`로 줄의 나머지를 바꿉니다.'
  dr-edit-api-version: '`k explain deploy`는 그룹, 버전, 종류를 보여 주며, 이 값은 대소문자를 구분합니다. vim에서 `C`는 줄의 나머지를 바꿉니다.'
  dr-edit-daemonset: '데몬셋에는 `replicas`와 `strategy`가 없습니다. vim에서 `dd`는 한 줄을 삭제합니다.'
  dr-edit-network-policy: 'vim에서 `ingress`의 들여쓰기를 `policyTypes`에 맞추세요. `from`이 없는 규칙은 모든 출발지와 일치합니다.'
  dr-explain-pod-spec: '필드를 찾으려면 `k explain po.spec --recursive | grep -i WORD`를 실행하세요.'
  dr-explain-probe: '시작, 활성, 준비성 프로브의 필드는 같습니다. `k explain po.spec.containers.startupProbe`로 볼 수 있습니다.'
  dr-explain-deployment: '필드를 찾으려면 `k explain deploy.spec --recursive | grep -i WORD`를 실행하세요.'
  dr-explain-cronjob: '필드를 찾으려면 `k explain cj.spec --recursive | grep -i WORD`를 실행하세요.'
  dr-explain-recursive: '`--recursive`는 설명을 생략하고 필드의 중첩 구조를 매니페스트처럼 보여 줍니다.'
  dr-explain-api-version: '`apiVersion`은 `GROUP/VERSION` 형식이며 코어 그룹은 `v1`만 씁니다. `k api-resources`는 모든 종류의 값을 나열합니다.'
  dr-explain-values: '`explain`은 필드의 유효한 값을 `ENUM` 아래나 설명에 나열합니다.'
  dr-explain-and-set: '필드 이름을 모르면 `explain`의 출력에서 문제에 나온 단어를 검색하세요.'
  dr-gateway-address: '컨트롤러는 게이트웨이의 `status`에 주소를 기록합니다. `k get gateway`로도 볼 수 있습니다.'
  dr-route-weights: '두 서비스를 한 규칙의 `backendRefs`에 넣으세요. 각 서비스는 가중치 합계에서 자신의 `weight`가 차지하는 비율만큼 요청을 받습니다.'
  dr-route-not-accepted: '각 라우트의 `parentRefs`를 실제 게이트웨이와 비교하세요. 게이트웨이가 없는 라우트는 어떤 컨트롤러도 수락하지 않습니다.'
  dr-ingress-default-class: '어노테이션의 값은 정확히 `true`여야 합니다. 기본값은 `ingressClassName`이 없는 새 인그레스에 적용됩니다.'
  dr-helm-install: '릴리스 이름을 차트보다 먼저 씁니다. `--repo`를 쓰면 `helm repo add`가 필요 없습니다.'
  dr-helm-upgrade: '`--reuse-values` 없이 `--set`으로 업그레이드하면 나머지 값은 모두 차트의 기본값으로 돌아갑니다.'
  dr-helm-rollback: '`helm history RELEASE`는 리비전을 나열합니다. 롤백하면 새 리비전이 생깁니다.'
  dr-helm-uninstall: '릴리스는 네임스페이스에 속합니다. `helm list -A`는 모든 네임스페이스의 릴리스를 보여 줍니다.'
  dr-helm-values: '`helm get values`는 릴리스에 설정한 값을, `helm show values`는 차트의 기본값을 보여 줍니다.'
  dr-helm-repo-add: '`helm search repo`는 인덱스의 로컬 사본을 읽으며, 사본은 `helm repo update`로 갱신합니다. `--versions`는 모든 버전을 나열합니다.'
  dr-helm-template: '`helm template`은 `helm install`과 같은 인수를 받지만 매니페스트를 출력하기만 합니다.'
  dr-job: '`logs job/NAME`은 잡의 파드를 찾아 줍니다. 컨테이너가 시작되어야 로그를 볼 수 있으므로 먼저 기다리세요.'
  dr-cronjob: '필드는 분, 시, 일, 월, 요일 순서입니다. `*/N`은 N마다, `N`은 N일 때만 실행한다는 뜻입니다.'
  dr-job-from-cronjob: '`--from`은 크론잡의 잡 템플릿을 복사하므로 예정된 시각까지 기다리지 않고 테스트할 수 있습니다.'
  dr-cronjob-suspend: '`suspend`는 잡 템플릿이 아니라 크론잡 자체의 spec에 설정하세요. 이미 시작된 잡은 계속 실행됩니다.'
  dr-job-parallel: 'vim에서 두 필드의 들여쓰기를 `template`에 맞추세요.'
  dr-jsonpath-pod-ip: '먼저 `-o yaml`로 경로를 찾으세요. 이름을 지정한 오브젝트 하나의 경로는 `.items`로 시작하지 않습니다.'
  dr-jsonpath-node-port: '`[0]`은 목록의 첫 항목을 선택합니다.'
  dr-jsonpath-containers: '`[*]`는 목록의 모든 항목을 선택합니다. 결과는 공백으로 구분됩니다.'
  dr-jsonpath-filter: '필터에서 `@`는 목록의 현재 항목입니다. 표현식은 작은따옴표로, 값은 큰따옴표로 감싸세요.'
  dr-jsonpath-condition: '컨디션의 순서는 보장되지 않으므로 인덱스가 아니라 `type`으로 선택하세요.'
  dr-jsonpath-dotted-key: '키에 포함된 점은 백슬래시로 이스케이프합니다.'
  dr-jsonpath-range: '`{range}`와 `{end}` 사이의 경로는 현재 항목에서 시작합니다. `-o custom-columns`와 `--no-headers`를 써도 됩니다.'
  dr-jsonpath-select-items: '`.items`의 필터는 오브젝트 전체를 선택하며, 어떤 필드든 조건으로 쓸 수 있습니다.'
  dr-jsonpath-node-info: '`..`은 깊이에 상관없이 필드를 찾습니다.'
  dr-jsonpath-taints: '테인트는 노드의 `metadata`나 `status`가 아니라 `spec`에 있습니다.'
  dr-jsonpath-last-item: '정렬은 출력 형식보다 먼저 적용되며, 인덱스 `-1`은 마지막 항목을 선택합니다.'
  dr-jsonpath-kubeconfig: '`config view`는 `-o jsonpath`를 지원합니다. 클러스터, 사용자, 컨텍스트는 목록이므로 `name`으로 필터링하세요.'
  dr-lookup-claim-templates: '`statefulset` 검색 후 "StatefulSets" 문서의 "Components" 절을 보세요.'
  dr-lookup-hpa-memory: '`hpa walkthrough` 검색 후 "HorizontalPodAutoscaler Walkthrough" 문서의 "Autoscaling on multiple metrics and custom metrics" 절을 보세요.'
  dr-lookup-token: '`service account token projection` 검색 후 "Configure Service Accounts for Pods" 문서의 "Launch a Pod using service account token projection" 절을 보세요.'
  dr-lookup-gatewayclass: '`gateway api` 검색 후 "Gateway API" 문서의 "GatewayClass" 절을 보세요.'
  dr-lookup-kustomization: '`kustomize` 검색 후 "Declarative Management of Kubernetes Objects Using Kustomize" 문서의 "secretGenerator" 절을 보세요.'
  dr-lookup-ephemeral: '`local ephemeral storage` 검색 후 "Local ephemeral storage" 문서의 "Setting requests and limits for local ephemeral storage" 절을 보세요.'
  dr-lookup-https: '`tls` 검색 후 "TLS Configuration" 문서의 "Listeners with different certificates" 절을 보세요. 리스너는 하나만 남기세요.'
  dr-lookup-grant: '`referencegrant` 검색 후 "ReferenceGrant" 문서의 "Example" 절을 보세요. 서비스의 네임스페이스에 생성하고 `to` 아래에 `name`을 추가하세요.'
  dr-lookup-stub-domain: '`customizing dns` 검색 후 "Customizing DNS Service" 문서의 "Configuration of Stub-domain and upstream nameserver using CoreDNS" 절을 보세요. CoreDNS는 2분 안에 변경을 다시 읽습니다.'
  dr-lookup-pv: '`hostPath PersistentVolume` 검색 후 "Configure a Pod to Use a PersistentVolume for Storage" 문서의 "Create a PersistentVolume" 절을 보세요.'
  dr-lookup-pvc: '`persistent volumes` 검색 후 "Persistent Volumes" 문서의 "PersistentVolumeClaims" 절을 보세요. 셀렉터는 일치하는 PV가 없으므로 삭제하세요.'
  dr-lookup-mount: '`persistent volumes` 검색 후 "Persistent Volumes" 문서의 "Claims As Volumes" 절을 보세요.'
  dr-lookup-storageclass: '`storage classes` 검색 후 "Storage Classes" 문서의 "Local" 절을 보세요.'
  dr-lookup-deny: '`network policies` 검색 후 "Network Policies" 문서의 "Default deny all ingress traffic" 절을 보세요.'
  dr-lookup-allow: '`network policies` 검색 후 "Network Policies" 문서의 "The NetworkPolicy resource" 절을 보세요. 필요 없는 출발지와 이그레스 규칙은 삭제하세요.'
  dr-lookup-gateway: '`gateway api` 검색 후 "Gateway API" 문서의 "Gateway" 절을 보세요. 예제의 네임스페이스는 삭제하세요.'
  dr-lookup-route: '`gateway api` 검색 후 "Gateway API" 문서의 "HTTPRoute" 절을 보세요.'
  dr-lookup-affinity: '`node affinity` 검색 후 "Assign Pods to Nodes using Node Affinity" 문서의 "Schedule a Pod using required node affinity" 절을 보세요.'
  dr-lookup-spread: '`topology spread` 검색 후 "Pod Topology Spread Constraints" 문서의 "Example: one topology spread constraint" 절을 보세요. 레이블과 셀렉터를 모두 바꾸세요.'
  dr-lookup-sidecar: '`sidecar` 검색 후 "Sidecar Containers" 문서의 "Example application" 절을 보세요. 예제는 디플로이먼트이므로 파드 템플릿만 쓰세요.'
  dr-lookup-daemonset: '`daemonset` 검색 후 "DaemonSet" 문서의 "Create a DaemonSet" 절을 보세요. 톨러레이션은 남기고 볼륨은 삭제하세요.'
  dr-lookup-limitrange: '`default memory limit` 검색 후 "Configure Default Memory Requests and Limits for a Namespace" 문서의 "Create a LimitRange and a Pod" 절을 보세요.'
  dr-lookup-downward: '`pod information environment variables` 검색 후 "Expose Pod Information to Containers Through Environment Variables" 문서의 "Use Pod fields as values for environment variables" 절을 보세요.'
  dr-lookup-hpa: '`hpa stabilization window` 검색 후 "Horizontal Pod Autoscaling" 문서의 "Stabilization window" 절을 보세요. 예제는 `spec` 아래에 넣는 일부분입니다.'
  dr-crictl-id: '`-q`는 ID만 출력합니다. `ssh`의 따옴표 밖에 있는 리다이렉션은 명령을 입력한 호스트에 파일을 씁니다.'
  dr-crictl-stop: 'kubelet은 파드의 재시작 정책에 따라 중지된 컨테이너를 재시작합니다. 작은따옴표로 감싸면 `$(...)`가 노드에서 실행됩니다.'
  dr-crictl-image: '이미지는 노드마다 따로 있습니다. `crictl images`로 나열하고, 쓰지 않는 이미지는 `crictl rmi --prune`으로 모두 제거합니다.'
  dr-crictl-ended: '`crictl ps`는 기본적으로 실행 중인 컨테이너만 나열합니다. `-q`는 헤더를 생략하므로 `wc -l`로 정확히 셀 수 있습니다.'
  dr-journal-lines: '`-u`는 유닛을, `-n`은 줄 수를 지정합니다. `-f`는 저널을 계속 출력합니다.'
  dr-ss-port: '`-lntp`는 수신 대기, 숫자 표시, TCP, 프로세스를 뜻합니다. 다른 사용자의 프로세스를 보려면 `sudo`가 필요합니다.'
  dr-unit-enable: '`enable`은 부팅할 때, `start`는 지금 서비스를 시작합니다. `enable --now`는 둘 다 합니다.'
  dr-ps-flag: '`ps`는 실행 중인 프로세스의 플래그를 보여 줍니다. 이 플래그는 `/etc/kubernetes/manifests`의 스태틱 파드 매니페스트에 정의되어 있습니다.'
  dr-log-path: '로그는 `/var/log/pods`에 있습니다. `/var/log/containers`에는 파드 이름으로 시작하는 링크가 로그마다 있습니다.'
  dr-run-pod: '`-l`은 기본 레이블 `run=NAME` 대신 쓸 레이블을 설정합니다. 여러 레이블은 쉼표로 구분하세요.'
  dr-run-pod-command: '`--` 뒤의 내용은 모두 컨테이너의 `args`가 됩니다. `--command`를 쓰면 이미지의 엔트리포인트를 대체합니다.'
  dr-run-pod-env-port: '변수마다 `--env`를 반복하세요. 쉼표를 쓰면 값의 일부가 됩니다.'
  dr-run-expose: '`--expose`는 파드와 이름이 같은 ClusterIP 서비스도 만듭니다. `--port`가 필요합니다.'
  dr-dryrun-yaml: '`--dry-run=client -o yaml`은 오브젝트를 만들지 않고 매니페스트를 출력합니다. `run`, `create`, `expose`에 쓸 수 있습니다.'
  dr-temp-pod-curl: '`--rm`은 명령이 종료되면 파드를 삭제하고, `-i`는 출력을 보여 줍니다. `-q`는 "deleted" 메시지가 파일에 섞이지 않게 합니다. 다른 네임스페이스의 서비스는 `NAME.NAMESPACE`로 지정합니다.'
  dr-exec-file: '`-c`가 없으면 `exec`는 파드의 기본 컨테이너를 사용하며, 보통 첫 번째 컨테이너입니다.'
  dr-force-replace: '파드의 필드는 대부분 바꿀 수 없습니다. `replace --force`는 파드를 삭제하고 파일로 다시 만듭니다.'
  dr-delete-fast: '`--now`는 유예 기간을 1초로 설정합니다. `--force`는 kubelet의 확인도 기다리지 않습니다.'
  dr-dryrun-variable: '변수와 별칭은 다음 드릴에서도 유지됩니다.'
  dr-logs-grep: '`logs`에는 검색 플래그가 없으므로 출력을 `grep`에 파이프로 넘기세요. `-i`가 없으면 대소문자를 구분합니다.'
  dr-cp-from-pod: '컨테이너 안의 경로는 `POD:PATH`로 씁니다. `cp`는 이미지에 `tar`가 있어야 하며, 없으면 `exec POD -- cat PATH`를 쓰세요.'
  dr-sort-by-age: '`--sort-by`는 항목 하나의 필드 경로를 받아 오름차순으로 정렬합니다. 순서를 뒤집으려면 `tac`에 파이프로 넘기세요.'
  dr-sort-restarts: '재시작 횟수는 컨테이너별 값이므로 경로에 `containerStatuses`의 인덱스가 필요합니다.'
  dr-jsonpath-images: '`range`와 `{"\n"}`을 쓰면 한 줄에 하나씩 출력되고, `sort -u`는 중복을 제거합니다.'
  dr-node-internal-ips: '`[?(@.type=="InternalIP")]`는 필드 값으로 목록의 항목을 선택합니다. 주소는 `k get no -o wide`로도 볼 수 있습니다.'
  dr-custom-columns: '각 열은 `HEADER:PATH` 형식입니다. 경로는 `.items` 없이 오브젝트에서 시작합니다.'
  dr-label-selector: '쉼표는 AND를 뜻하고, `!=`는 그 레이블이 없는 파드와도 일치합니다. 삭제하기 전에 `get`으로 셀렉터를 확인하세요.'
  dr-field-selector: '`--field-selector`는 일부 필드만 지원합니다. 파드에서는 `spec.nodeName`과 `status.phase`가 가장 유용합니다.'
  dr-events-warn: '`k events`는 `k get events`와 달리 시간순으로 정렬합니다. `--for pod/NAME`은 오브젝트 하나로 범위를 좁힙니다.'
  dr-explain-field: '필드 이름을 점으로 이으세요. 목록에도 인덱스가 필요 없습니다.'
  dr-api-resources: '`--namespaced=false`는 클러스터 범위의 리소스를 나열하고, `--api-group`은 그룹 하나를 선택합니다.'
  dr-top-sort: '`top --sort-by`는 `cpu`나 `memory`를 받아 사용량이 많은 순서로 정렬합니다. 이름을 읽고 `echo`로 써도 됩니다.'
  dr-logs-previous: '`-p`는 `--previous`의 축약형입니다. 마지막 재시작 전의 로그를 보여 주며, 보통 여기에 크래시의 원인이 있습니다.'
  dr-role: '`--verb`와 `--resource`는 목록을 받습니다. 롤은 나열한 모든 리소스에 나열한 모든 동사를 허용합니다.'
  dr-rolebinding-sa: '롤바인딩이 같은 네임스페이스에 있어도 `--serviceaccount`는 `NAMESPACE:NAME` 형식으로 씁니다.'
  dr-clusterrolebinding-group: '모든 네임스페이스에 적용되는 것은 클러스터롤바인딩뿐입니다. 그룹은 API 오브젝트가 아니므로 만들지 않습니다.'
  dr-can-i: '서비스어카운트의 사용자 이름은 `system:serviceaccount:NAMESPACE:NAME`입니다. `--list`는 모든 권한을 보여 줍니다.'
  dr-sa-token: '`create token`은 토큰을 출력할 뿐 저장하지 않습니다. `--duration`이 없으면 한 시간 동안 유효합니다.'
  dr-clusterrole: '클러스터 범위의 리소스에는 클러스터롤이 필요합니다. `--resource`에는 축약 이름도 쓸 수 있습니다.'
  dr-rolebinding-clusterrole: '롤바인딩은 클러스터롤을 참조할 수 있습니다. 이때 권한은 롤바인딩의 네임스페이스에서만 적용됩니다.'
  dr-rollout-restart: '`rollout restart`는 파드 템플릿의 어노테이션을 바꿔 롤아웃을 시작합니다.'
  dr-rollout-undo: '`--to-revision`이 없으면 `undo`는 직전 리비전으로 돌아갑니다. `rollout history`는 리비전을 나열합니다.'
  dr-rollout-cause: '어노테이션은 업데이트한 뒤에 붙이세요. 현재 레플리카셋에 복사되므로, 먼저 붙이면 이전 리비전의 기록이 바뀝니다.'
  dr-rollout-pause: '디플로이먼트가 일시 중지된 동안에는 파드 템플릿을 바꿔도 롤아웃이 시작되지 않습니다. `rollout resume`이 한꺼번에 적용합니다.'
  dr-autoscale: '`%` 기호를 꼭 쓰세요. 없으면 `--cpu`는 사용률이 아니라 평균 CPU 사용량을 설정합니다.'
  dr-rollout-resume: '일시 중지된 디플로이먼트에는 `spec.paused: true`가 있습니다. 재시작하거나 롤백하려면 먼저 재개해야 합니다.'
  dr-rollout-strategy: '두 필드 모두 숫자나 백분율을 받으며, 둘 다 0일 수는 없습니다. `spec.strategy` 아래에 있습니다.'
  dr-label-node: '기존 레이블의 값을 바꾸려면 `--overwrite`가 필요합니다.'
  dr-taint-node: '`NoSchedule`은 새 파드에만 적용됩니다. `NoExecute`는 실행 중인 파드도 축출하고, `PreferNoSchedule`은 강제하지 않습니다.'
  dr-untaint-node: '`KEY-`는 그 키의 테인트를 모두 제거합니다. `KEY:EFFECT-`는 그 효과의 테인트만 제거합니다.'
  dr-cordon-drain: '`drain`은 먼저 노드를 cordon합니다. 파드 축출을 거부하면 오류 메시지에 필요한 플래그가 나옵니다.'
  dr-uncordon: 'drain한 노드는 uncordon할 때까지 cordon 상태로 남습니다. 축출된 파드는 돌아오지 않습니다.'
  dr-manual-schedule: '`nodeName`은 스케줄러를 거치지 않습니다. 기존 파드에는 추가할 수 없으므로 `replace --force`로 다시 만드세요.'
  dr-priorityclass: '값이 클수록 우선순위가 높습니다. 직접 만드는 프라이어리티클래스의 최댓값은 1000000000입니다.'
  dr-quota: '`--hard`는 쉼표로 구분한 목록을 받습니다. 쿼터에서 `cpu`와 `memory`는 `requests.cpu`, `requests.memory`와 같은 뜻입니다.'
  dr-pdb: 'PodDisruptionBudget에는 `--min-available`과 `--max-unavailable` 중 하나만 씁니다. 축출은 제한하지만 `k delete`는 막지 않습니다.'
  dr-node-selector: '`nodeSelector`는 파드의 필드이므로 디플로이먼트에서는 `spec.template.spec` 아래에 있습니다.'
  dr-expose-clusterip: '`expose`는 디플로이먼트의 셀렉터를 복사합니다. `create svc`는 복사하지 않고 `app=SERVICE-NAME`을 선택합니다.'
  dr-expose-nodeport: '`expose`에는 노드 포트 플래그가 없으므로 나중에 패치하세요. 패치는 `port`로 항목을 식별합니다.'
  dr-svc-type-change: 'ClusterIP 서비스는 다시 만들지 않고 NodePort로 바꿀 수 있습니다. 클러스터 IP는 유지되고 노드 포트가 할당됩니다.'
  dr-headless: '헤드리스 서비스에는 `clusterIP: None`이 있습니다. 플래그는 `create svc`에서는 `--clusterip`, `expose`에서는 `--cluster-ip`입니다.'
  dr-externalname: 'ExternalName 서비스는 클러스터 DNS의 CNAME 레코드일 뿐입니다. 엔드포인트와 클러스터 IP가 없습니다.'
  dr-ingress: '규칙은 `HOST/PATH=SERVICE:PORT` 형식입니다. 경로 끝에 `*`를 붙이면 경로 유형이 `Exact` 대신 `Prefix`가 됩니다.'
  dr-endpoints-count: '엔드포인트슬라이스에는 준비되지 않은 파드도 있으므로 `conditions.ready`를 확인하세요. 예전의 Endpoints API는 사용 중단되었습니다.'
  dr-set-selector: '`k get svc -o wide`와 `k get po --show-labels`를 비교하세요. `set selector`는 셀렉터 전체를 바꿉니다.'
  dr-ingress-tls: '규칙 뒤에 `,tls=SECRET`을 붙이세요. 경로 `/*`는 모든 경로와, `/`는 루트와만 일치합니다.'
  dr-pv-reclaim: '`Retain`이면 PVC를 삭제해도 PV는 데이터와 함께 Released 단계로 남습니다.'
  dr-storageclass-default: '기본값은 레이블이 아니라 어노테이션으로 설정합니다. 그러면 `k get sc`에서 이름 뒤에 `(default)`가 표시됩니다.'
  dr-pvc-bind: '스토리지클래스가 같아야 하고, PV가 그 접근 모드를 제공해야 하며, 요청이 용량을 넘지 않아야 합니다.'
  dr-pvc-expand: 'PV가 아니라 PVC를 수정하세요. 스토리지클래스에 `allowVolumeExpansion: true`가 있어야 합니다.'
  dr-pv-release: 'Released 상태의 PV는 `claimRef`에서 삭제된 PVC를 여전히 참조합니다. 병합 패치에서 `null`은 필드를 제거합니다.'
  dr-vim-delete-to-end: '`/^status`와 Enter로 블록을 찾고, `dG`로 파일 끝까지 삭제하고, `ZZ`로 저장하고 종료합니다.'
  dr-vim-copy-lines: '`Gk`로 첫 포트로 이동하고, `2yy`로 복사하고, `Gp`로 끝에 붙여 넣습니다. `ciw`는 커서 위치의 단어를 바꿉니다.'
  dr-vim-substitute: '`:%s/OLD/NEW/g`는 파일 전체에서 단어를 바꿉니다. `%`는 모든 줄을, `g`는 한 줄에서 일치하는 모든 부분을 뜻합니다.'
  dr-vim-indent-pasted: '`:set sw=2 et`를 실행하세요. `7G`로 블록으로 이동하고, `VG`로 선택하고, `2>`로 두 단계 들여씁니다.'
  dr-vim-block-select: '`/#`와 Enter로 블록을 찾습니다. Ctrl-V로 열을 선택하고, `G`로 마지막 줄까지 넓히고, `x`로 삭제합니다.'
  dr-vim-move-block: '`/volumes`와 Enter로 블록을 찾습니다. `3dd`로 잘라 내고, `Gp`로 끝에 붙여 넣고, `3<<`로 들여쓰기를 한 단계 줄입니다.'
  dr-vim-reorder: '초기화 컨테이너는 목록 순서대로 실행됩니다. `fetch`의 첫 줄에서 `2dd`로 잘라 내고, `unpack`의 첫 줄에서 `P`로 위에 붙여 넣습니다.'
  dr-vim-delete-entry: '`/debug`와 Enter로 항목을 찾습니다. `V`와 `j`로 같은 단계의 다음 대시 앞 줄까지 선택하고 `d`를 누릅니다.'
  dr-vim-copy-container: '컨테이너의 첫 줄에서 `yG`로 파일 끝까지 복사하고 `Gp`로 붙여 넣습니다. `C`는 줄의 나머지를 바꿉니다.'
  dr-vim-copy-rule: '규칙의 첫 줄에서 `3yy`로 복사하고 `Gp`로 끝에 붙여 넣습니다. `ci"`는 따옴표 사이의 텍스트를 바꿉니다.'
  dr-vim-service-port: '첫 포트를 `3yy`로 복사해 `P`로 붙여 넣고 `cw`로 값을 바꿉니다. 포트가 여러 개인 서비스는 포트마다 이름이 필요합니다.'
  dr-vim-repair-paste: '`<<`는 한 줄의 들여쓰기를 한 단계 줄이고 `.`은 이를 반복합니다. `path`와 `port`는 `httpGet`에 속합니다. `:set paste`로 붙여 넣으면 예방할 수 있습니다.'
  dr-vim-strip-metadata: '`dd`는 한 줄을 지우고 `.`은 다른 줄에서 이를 반복합니다. 내보낸 오브젝트의 사본을 생성하기 전에 이 필드들을 지우세요.'
  dr-edit-missing-dash: '`[]`로 시작하는 타입에 대한 `cannot unmarshal object into` 오류는 그 필드가 목록이라는 뜻입니다. 각 항목은 대시로 시작합니다.'
  dr-edit-missing-space: '`could not find expected '':''` 오류는 콜론이 없거나 콜론 뒤에 공백이 없는 줄 또는 그 뒤에서 보고됩니다.'
  dr-edit-unknown-field: '`unknown field` 뒤에 필드의 경로가 나옵니다. 이름은 대소문자를 구분하며, `kubectl explain`으로 올바른 이름을 확인합니다.'
  dr-edit-template-field: '디플로이먼트에는 `spec`이 두 개 있고, 파드 설정은 `spec.template.spec`에 속합니다. `2dd`로 잘라 내고, `Gp`로 붙여 넣고, `Vj2>`로 들여씁니다.'
  dr-describe-pending: '`describe`의 끝에는 오브젝트의 이벤트가 나오므로 아래부터 읽으세요.'
  dr-describe-node: '"Allocated resources"에는 스케줄러가 사용하는 요청량이 나옵니다. `top`은 실제 사용량을 보여 줍니다.'
  dr-describe-service: '`Endpoints` 줄이 비어 있으면 셀렉터와 일치하는 준비된 파드가 없다는 뜻입니다.'
  dr-describe-policy: '`From:` 하나가 피어 하나입니다. 같은 `From:` 아래의 셀렉터는 모두 일치해야 하고, 서로 다른 `From:`은 하나만 일치하면 됩니다.'
  dr-can-i-list: '`--list`는 `--as`에 지정한 사용자의 모든 권한을 보여 줍니다. ServiceAccount의 사용자 이름은 `system:serviceaccount:NAMESPACE:NAME`입니다.'
  dr-rollout-status: '`get`의 READY에는 이전 파드도 포함됩니다. `rollout status`는 모든 파드가 새 템플릿을 사용할 때만 성공합니다.'
  dr-exec-env: '`exec deploy/NAME`은 파드를 자동으로 고릅니다. 컨피그맵이 바뀌어도 실행 중인 컨테이너의 변수는 그대로입니다.'
  dr-pods-wide: '`-o wide`는 주소와 노드를 추가합니다. 스케줄링 문제를 검증할 때 사용하세요.'
  dr-crd-list: 'CRD의 이름은 `PLURAL.GROUP`이므로 `grep`으로 오퍼레이터의 CRD를 모두 찾을 수 있습니다.'
  dr-crd-explain: '`explain`은 CRD의 스키마를 읽으므로 커스텀 리소스에도 사용할 수 있습니다.'
  dr-crd-patch: '커스텀 리소스는 전략적 병합 패치를 지원하지 않으므로 `patch`에 `--type=merge`가 필요합니다. `edit`도 사용할 수 있습니다.'
  dr-kustomize-render: '`kubectl kustomize`에는 파일이 아니라 디렉터리를 지정합니다. 오버레이를 적용하기 전에 출력을 확인하세요.'
  dr-kustomize-apply: '`-k`는 디렉터리를 먼저 렌더링합니다. `-f`는 파일을 그대로 적용합니다.'
  dr-sysctl-set: '`sysctl -w`는 실행 중인 커널만 바꿉니다. `sysctl NAME`은 값을 출력합니다.'
  dr-sysctl-persist: '`/etc/sysctl.d`의 파일 이름은 `.conf`로 끝나야 합니다. `sysctl --system`은 부팅할 때처럼 이 파일들을 읽습니다.'
  dr-nslookup: '서비스의 전체 이름은 `NAME.NAMESPACE.svc.cluster.local`입니다. 클러스터의 DNS 서버는 파드만 사용합니다.'
  dr-curl-host: '컨트롤러는 `Host` 헤더로 규칙을 고르며, 이 헤더는 `-H`로 설정합니다. 일치하는 규칙이 없으면 404를 반환합니다.'
  dr-curl-resolve: '`Host` 헤더와 달리 `--resolve NAME:PORT:ADDRESS`는 TLS 핸드셰이크에도 이름을 넣습니다. `-k`는 모든 인증서를 허용합니다.'
  dr-unit-start: '노드에는 kubelet과 컨테이너 런타임이 필요합니다. `systemctl status`에는 유닛을 여러 개 지정할 수 있습니다.'
  dr-kubelet-config: 'kubelet은 시작할 때만 `/var/lib/kubelet/config.yaml`을 읽습니다.'
  dr-unit-reload: '`systemctl cat`은 유닛과 드롭인 파일을 보여 줍니다. systemd는 `daemon-reload` 후에야 바뀐 파일을 사용합니다.'
  dr-static-pod-create: 'kubelet은 `/etc/kubernetes/manifests`의 모든 매니페스트를 실행합니다. `sudo`는 `>`에 적용되지 않으므로 `sudo tee`로 파일을 쓰세요.'
  dr-crictl-logs: '`crictl ps -a`는 종료된 컨테이너도 보여 줍니다. 컴포넌트는 표준 오류에 로그를 쓰므로 표준 오류도 리다이렉션하세요.'
  dr-static-pod-fix: '로그에 해당 플래그가 나옵니다. `/etc/kubernetes/manifests`의 파일을 수정하면 kubelet이 파드를 다시 만듭니다. 미러 파드는 수정해도 효과가 없습니다.'
  dr-apt-install: 'apt는 고정된 패키지를 바꾸지 않으므로 먼저 `apt-mark unhold`를 실행하세요. 버전은 `PACKAGE=VERSION`으로 지정합니다.'
  dr-upgrade-node: '`upgrade apply`는 첫 번째 컨트롤 플레인 노드에서만 사용합니다. 나머지 노드에서는 버전을 받지 않는 다른 하위 명령을 사용합니다.'
  dr-etcd-restore: '복원은 파일만 쓰므로 인증서가 필요 없습니다. `--data-dir`이 없으면 작업 디렉터리에 `default.etcd`를 만듭니다.'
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
  reserved-memory: kubelet의 메모리 예약 단위가 잘못됨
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

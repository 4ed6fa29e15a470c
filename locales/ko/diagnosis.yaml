# The diagnosis of a failed task: where the mistake is, what differs, which command caused it, and the repair.
label:
  mistake: '실수:'
  reason: '실패 이유:'
  irreversible: '실수:'
  probable: '관찰된 내용:'
  unfinished: '남은 작업:'
  hidden: '원인:'
  repair: '수정 방법:'
next: 다음 요구 사항은 "{title}"입니다.
waiting: 클러스터에 시간이 조금 필요합니다. 더 변경하지 않아도 1분쯤 뒤에는 검사를 통과합니다.
subject:
  object: '{name} {kind}'
  namespaced: '{name} {kind}({namespace} 네임스페이스)'
  volume: '{name} PVC의 PersistentVolume'
  field: '{subject}의 {field}'
  setting: '{section} 아래 {code}'
  ownFile: '{name}'
  onHost: '{host}의 {name}'
  kernel: '{host}의 커널'
  requirement: '"{title}" 요구 사항'
state:
  missing: '{subject}이(가) 없습니다'
  missingKind: 알맞은 {kind} 오브젝트가 없습니다
  missingFile: '{subject} 디렉터리에 알맞은 파일이 없습니다'
  notEnabled: '{subject} 유닛이 활성화(enable)되어 있지 않습니다'
  exists: '{subject}이(가) 있습니다'
  patchFile: '{subject}이(가) {file}의 패치를 적용합니다'
  orphaned: '{subject}이(가) 더 이상 컨트롤러에 속하지 않습니다'
  unselected: '{subject}이(가) 더 이상 컨트롤러의 셀렉터와 일치하지 않습니다'
  remains: '{subject}이(가) 아직 있습니다'
  field: '{subject}에 {setting} 설정이 있습니다'
  noField: '{subject}에 {setting} 설정이 없습니다'
  changed: '{place} 값이 {old}에서 {value}(으)로 바뀌었습니다'
  removed: '{place} 필드가 삭제되었습니다'
  entry: '{subject}의 {field}에 {value} 항목이 있습니다'
  noEntry: '{subject}의 {field}에 빠진 항목이 있습니다'
  noEntryFor: '{subject}의 {field}에 {value} 항목이 없습니다'
  order: '{subject}의 {field} 항목 순서가 다릅니다'
  split: '{subject}의 {field}에서 한 항목이 둘로 나뉘어 있습니다'
  secret: '{subject}의 {key} 키를 디코딩한 값은 {value}입니다'
  released: '{subject}이(가) 삭제된 PVC {claim}을(를) 아직 참조하고 있어 새 PVC를 바인딩할 수 없습니다'
  cordoned: '{name} 노드가 아직 cordon 상태입니다'
  nowCordoned: '{name} 노드가 cordon 상태입니다'
  notCordoned: '{name} 노드가 cordon 상태가 아닙니다'
  line: '{subject}에 {line} 줄이 있습니다'
  lines: '{subject}에 {lines} 줄이 있습니다'
  noLine: '{subject}에 빠진 줄이 있습니다'
  noLineWith: '{subject}에 {key} 줄이 빠져 있습니다'
  indentation: '{subject}에서 {line} 줄의 들여쓰기가 다릅니다'
  oldContent: '{subject} 파일의 내용이 아직 그대로입니다'
  newContent: '{subject} 파일의 내용이 다릅니다'
  permissions: '{subject} 파일의 모드는 {mode}, 소유자는 {owner}입니다'
  chartVersion: '{subject}의 차트 버전은 {version}입니다'
  history: '{subject}의 리비전 기록이 다릅니다'
  credentials: '{subject} 파일에 다른 자격 증명이 들어 있습니다'
  notInstalled: '{subject} 패키지가 설치되어 있지 않습니다'
  version: '{subject} 패키지의 버전은 {version}입니다'
  held: '{subject} 패키지가 hold 상태입니다'
  notHeld: '{subject} 패키지가 hold 상태가 아닙니다'
  swap: '{host}에서 스왑이 아직 켜져 있습니다'
  rule: '{host}의 방화벽에 {rule} 규칙이 있습니다'
  otherRules: '{host}의 방화벽 규칙이 처음과 다릅니다'
  running: '{subject} 서비스가 아직 실행 중입니다'
  stopped: '{subject} 서비스가 실행 중이 아닙니다'
  staleUnit: '{subject} 서비스를 재시작해야 합니다'
  staleUnitFile: '{subject} 서비스는 `systemctl daemon-reload`를 실행한 뒤 재시작해야 합니다'
  stalePods: '{subject}의 파드를 재시작해야 합니다'
  overlappingPods: '{subject}의 파드가 모두 중지된 뒤에 새 파드가 시작되어야 하므로 롤링 재시작으로는 부족합니다'
  staleObject: '{subject}을(를) 다시 생성해야 합니다'
  worker: '{host} 노드가 `--control-plane` 없이 워커 노드로 조인되었습니다'
  separateCluster: '{host} 노드가 이 클러스터에 조인하지 않고 별도의 클러스터를 이루고 있습니다'
  initFlag: '{host}의 클러스터가 문제에 명시된 {flag} 값 없이 초기화되었습니다'
answer:
  empty: '{subject} 파일이 비어 있습니다'
  value: '{subject} 파일의 내용은 {line}입니다'
  lines: '{subject} 파일에 {line} 같은 줄이 있습니다'
  otherPem: '{subject} 파일에 다른 인증서나 키가 들어 있습니다'
  incomplete: '{subject} 파일에 답의 일부만 있습니다'
  repeated: '{subject} 파일에 중복된 줄이 있습니다'
  order: '{subject} 파일의 줄은 맞지만 순서가 다릅니다'
  spacing: '{subject} 파일의 내용은 맞지만 공백이나 줄 바꿈이 다릅니다'
verdict:
  none: '{state}.'
  change: '{state}. 이 부분을 바꿔야 합니다.'
  remove: '{state}. 이를 삭제해야 합니다.'
  stated: '{state}. 문제가 요구하는 값은 {value}입니다.'
  typo: '{state}. {word} 부분의 철자가 틀렸습니다.'
  fails: '{state}. 이 상태로는 "{title}" 검사를 통과하지 못합니다.'
  mergedRule: '{subject}에서 별도의 규칙이 필요한 권한들이 하나의 규칙에 들어 있습니다.'
  swapped: '{subject}에 {first} 설정과 {second} 설정이 있는데, 두 값이 서로 바뀌었습니다.'
  moduleNotAtBoot: '{step}(으)로 {host}에 {name} 모듈을 로드했지만, 부팅할 때는 로드되지 않아 "{title}" 검사가 아직 실패합니다.'
  partial: '{step}(으)로 {subject}을(를) 변경했지만, 필요한 수정의 일부일 뿐이어서 "{title}" 검사가 아직 실패합니다.'
  undo: 이 변경을 되돌리면 "{title}" 검사를 통과합니다.
  harm: 다른 모든 것을 고치더라도 이 변경 때문에 "{title}" 검사가 실패합니다.
  traced: '{state}. 현재 장애를 추적하면 이 값에 이릅니다.'
  namespace: '{subject}이(가) {wanted} 네임스페이스가 아닌 {found} 네임스페이스에 있습니다.'
item:
  numbered: '{number}번 항목'
  constraints: 제약 조건
  next: 다음은 {item}입니다.
  fails: '{state}. 이 상태로는 {item}을 통과하지 못합니다.'
  check: '{item}의 검사가 실패합니다.'
  since: '{step} 이후로 {item}의 검사가 실패합니다.'
observed:
  check: '"{title}" 검사가 실패합니다.'
  since: '{step} 이후로 "{title}" 검사가 실패합니다.'
  sameSince: '{step} 이후로 실패하고 있습니다.'
  finding: '기댓값: {expected}. 실제 값: {found}.'
  permanent: 이 작업은 되돌릴 수 없습니다.
  blocking: 직접 변경한 내용이 장애 복구를 가로막습니다.
  standing: 직접 변경한 다음 내용이 아직 남아 있으며, 이 변경 없이도 문제를 해결할 수 있습니다.
step:
  command: '{time}에 실행한 {line} 명령'
  save: '{time}에 한 {line} 편집'
  withCommand: '{time}에 {line} 명령으로'
  inEditor: '{time}에 편집기에서'
origin:
  set: '{action} 설정했습니다.'
  setBoth: '{action} 이 값들을 설정했습니다.'
  viaFile: '{action} {file} 파일에 이 값을 썼고, {step}이 그 파일을 읽었습니다.'
  result: '{step}의 결과입니다.'
  created: '{action} 생성했습니다.'
  deleted: '{action} 삭제했습니다.'
  createdInstead: '{action} {actual}을(를) 생성했습니다.'
  setInstead: '{action} {actual} 값을 설정했습니다.'
  drainedInstead: '{action} {name} 노드를 drain했습니다.'
  cordonedInstead: '{action} {name} 노드를 cordon했습니다.'
  reconfigured: '{action} {subject}을(를) 변경했습니다.'
  enabled: '{action} 활성화(enable)했습니다.'
  error: '{step}이 실패했습니다: {error}'
  failed: '{step}이 실패했습니다.'
  namespace: 이 명령은 {wanted} 네임스페이스가 아닌 {found} 네임스페이스에서 찾았습니다.
  noNamespace: '{step}에 `-n {wanted}` 플래그가 없어서 {subject}에 다른 네임스페이스의 결과가 들어갔습니다.'
  unscoped: '{step}에 `-n {wanted}` 플래그가 없어서 다른 네임스페이스에서 실행되었습니다.'
  unscopedScript: '{subject}에 `-n {wanted}` 플래그가 없는 명령이 있어서 다른 네임스페이스에서 실행됩니다.'
  warning: '{step}이 경고를 출력했습니다: {warning}'
  dryRun: '{step}은 dry run이어서 아무것도 변경하지 않았습니다.'
  otherHost: '{step}은 {wanted}이(가) 아니라 {found}에서 실행되었습니다.'
  onlyDefined: '{file} 파일에 정의되어 있지만, 이 파일을 아직 적용하지 않았습니다.'
  unapplied: '{file} 파일에는 이 변경이 있지만, 그 내용을 아직 적용하지 않았습니다.'
lesson:
  octalMode: 파일 모드는 앞에 0을 붙여야 8진수가 됩니다. YAML은 `0440`을 288로 읽고, `440`은 다른 모드로 읽습니다.
  quotedTag: '`newTag`는 문자열이어야 하며, YAML은 1.27 같은 태그를 따옴표가 없으면 숫자로 읽습니다.'
  peers: 한 항목 안의 셀렉터는 모두 일치해야 합니다(AND). 대시마다 새 항목이 시작되며, 항목은 하나만 일치해도 됩니다(OR).
  dash: YAML에서는 대시마다 목록의 새 항목이 시작됩니다.
  commandWords: '`command`와 `args`에서는 단어마다 별도의 목록 항목이 되며, 첫 항목이 프로그램입니다. 한 줄을 단어로 나누는 것은 `[sh, -c, "LINE"]`처럼 셸뿐입니다.'
  policyTypes: 정책은 `policyTypes`에 있는 방향만 제한하며, 규칙 없이 나열된 방향에서는 아무것도 허용하지 않습니다.
  peerNamespace: '`namespaceSelector`가 없으면 `podSelector`는 정책과 같은 네임스페이스의 파드만 선택합니다.'
  newline: '`echo`가 붙이는 줄 바꿈도 값에 포함됩니다. `echo -n`이나 `--from-literal`을 사용하세요.'
  encodedTwice: '`--from-literal`과 `stringData`에는 평문을 넣습니다. 인코딩은 자동으로 됩니다.'
  chartVersion: '`--version`이 없으면 Helm은 최신 차트를 사용합니다. 이 플래그에는 애플리케이션이 아닌 차트의 버전을 지정하며, `helm search repo --versions`로 두 버전을 모두 볼 수 있습니다.'
  header: kubectl은 `--no-headers`가 없으면 표 위에 헤더 줄을 출력합니다. `-o custom-columns`를 써도 마찬가지입니다.
  helmValues: '`helm upgrade`에 `--set`이나 `-f`를 쓸 때 `--reuse-values`가 없으면 이전 값이 사라집니다.'
  helmHistory: '`helm uninstall`은 `--keep-history`가 없으면 릴리스의 이력도 삭제합니다.'
  memoryUnit: '`Mi`와 `Gi`는 1024 단위, `M`과 `G`는 1000 단위이며, `m`은 1000분의 1바이트입니다.'
  cpuUnit: 단위가 없는 CPU 값은 코어 수이며, `100m`은 0.1코어입니다.
  targetPort: 클라이언트는 `port`로 접속합니다. `targetPort`는 컨테이너가 수신하는 포트이며, 기본값은 `port`입니다.
  selector: 서비스는 셀렉터의 레이블을 모두 가진 파드에만 트래픽을 보냅니다.
  backendPort: 백엔드의 포트는 해당 서비스의 `port` 중 하나여야 합니다.
  pathType: '`Exact`는 그 경로만, `Prefix`는 하위 경로까지 일치합니다. `--rule`에서는 경로 끝에 `*`를 붙이면 `Prefix`가 됩니다.'
  apiGroup: 규칙은 API 그룹이 맞는 리소스에만 적용되며, `""`는 코어 그룹입니다. 그룹은 `kubectl api-resources`로 확인합니다.
  subject: 주체는 종류와 이름이 맞아야 하고, ServiceAccount는 네임스페이스도 맞아야 합니다. 주체가 실제로 있는지는 검증되지 않습니다.
  storageClass: PVC는 클래스가 같은 볼륨에만 바인딩됩니다. `storageClassName`이 없으면 기본 클래스가 적용됩니다.
  accessModes: PVC는 요청한 접근 모드를 모두 제공하는 볼륨에만 바인딩됩니다.
  mergedFlags: kubectl은 반복된 플래그를 합치므로 모든 `--verb`와 `--resource-name`이 모든 `--resource`에 적용됩니다.
  toleration: '테인트마다 키, 값, 효과가 일치하는 톨러레이션이 필요합니다. `operator: Exists`는 모든 값과 일치합니다.'
  providers: 새 데이터는 첫 번째 프로바이더가 암호화합니다. 나머지는 기존 데이터를 읽는 데만 쓰입니다.
  namespace: '`-n`이나 `metadata.namespace`가 없으면 현재 컨텍스트의 네임스페이스가 사용됩니다.'
  enable: '`systemctl enable`은 `--now`를 붙이지 않으면 다음 부팅 때에야 유닛을 시작합니다.'
  daemonReload: 변경한 유닛 파일은 `systemctl daemon-reload`를 실행한 뒤에 재시작해야 적용됩니다.
  environment: 컨테이너의 환경 변수는 시작할 때 정해지며, 대부분의 프로그램은 파일도 그때만 읽습니다.
  staticPodPath: kubelet은 설정 파일 `/var/lib/kubelet/config.yaml`의 `staticPodPath`에서만 스태틱 Pod를 읽습니다.
  manifestCopy: kubelet은 이 디렉터리에서 이름이 점으로 시작하지 않는 파일을 모두 읽으므로, 백업은 다른 곳에 두세요.
  standardError: '`crictl logs`는 컨테이너의 오류를 표준 오류로 출력하므로, 파이프나 `>`로 받으려면 `2>&1`이 필요합니다.'
repair:
  immutable: 이 필드는 변경할 수 없으므로 오브젝트를 다시 생성하세요.
  restart: '{name}은(는) 시작할 때만 이 파일을 읽으므로 재시작하세요.'
  wait: 약 {seconds}초 동안 기다리세요.
  rescale: 롤링 업데이트만으로는 부족하므로, 0으로 줄였다가 다시 늘리세요.
  retry: '{step} 이전의 상태에서 계속하세요. 그 상태에서는 문제를 해결할 수 있습니다.'
  reset: 이 상태를 수정할 방법을 찾지 못했으므로 문제를 다시 시작하세요.
  onlyUndoes: 직접 변경한 내용만 되돌리므로, 검사는 여전히 실패할 수 있습니다.
  remaining: 이렇게 한 뒤에도 검사 {count}개는 실패합니다.
check:
  cause: '{step}이 실패했습니다. {cause}'
  others: 다른 원인이 {count}개 더 있습니다. 채점할 때마다 하나씩 알려 줍니다.
  unexplained: 이것만 고쳐서는 부족합니다. 고친 뒤에도 검사 {count}개는 실패합니다.
  stoppedAfterOne: 찾는 작업이 도중에 멈췄으므로 놓친 부분이 있을 수 있습니다.
hint:
  where: 살펴볼 곳
  what: 다른 점
  repair: 수정 방법
  rule: 규칙
  cause: 원인
  passage: 문서 > {passage}
  goBack: '{key} 키를 누르면 되돌아갑니다.'
  look: '{place} 부분을 살펴보세요.'
  find: 직접 명령을 실행하여 무엇이 잘못되었는지 찾아보세요.
  found: '찾았습니다:'
  compare: 이 줄을 문제와 비교해 보세요.
  sideEffects: '`cka-lab review`에서 실행한 명령을 보고 원하는 명령부터 다시 시도할 수 있습니다.'
  backup: '{host}의 스태틱 파드 매니페스트 디렉터리에 {backup} 파일을 남겨 두었습니다. kubelet은 확장자와 관계없이 파일을 읽으므로 {original} 대신 이 파일을 실행합니다. 디렉터리 밖으로 옮기세요.'
  actions: '할 일: {actions}.'
  solution: 풀이
  solutionCost: 풀이를 열어 보면 이번 시도는 연습으로 인정되지 않습니다.

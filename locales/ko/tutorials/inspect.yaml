title: 클러스터 살펴보기
summary: kubectl get으로 오브젝트를 찾고, describe와 logs로 조사하고, 출력 형식을 선택합니다.
steps:
  nodes:
    title: 노드 목록 보기
    text: >-
      kubectl은 쿠버네티스의 명령줄 클라이언트입니다. 명령은 대부분 `kubectl 동사 타입 [이름]` 형식이며, `get`은
      오브젝트를 나열합니다. 클러스터를 구성하는 컴퓨터인 노드(nodes)부터 나열하세요.
    explanation: >-
      한 행이 노드 하나입니다. STATUS가 `Ready`이면 파드를 실행할 수 있습니다. 역할이 `control-plane`인 노드는
      클러스터를 관리하는 컴포넌트를 실행합니다. 나머지 둘은 애플리케이션을 실행하는 워커 노드입니다.
  namespaces:
    title: 네임스페이스 목록 보기
    text: >-
      네임스페이스(namespaces)는 팀이나 애플리케이션별로 오브젝트를 묶는 이름 있는 그룹입니다. 네임스페이스를
      나열하세요. 모든 타입에 같은 동사를 사용하며, 타입 이름은 영어로 입력합니다.
    hints: 타입은 `namespaces`입니다.
    explanation: >-
      `kube-system`에는 쿠버네티스 자체의 컴포넌트가 있고, 네임스페이스를 지정하지 않으면 `default`가 사용됩니다.
      `bookshop`은 이 튜토리얼이 추가했습니다. 많은 타입에 짧은 이름이 있고 `k`는 kubectl의 별칭이므로 `k get ns`도
      같은 명령입니다.
  pods:
    title: 네임스페이스의 파드 목록 보기
    text: >-
      파드는 한 노드에서 함께 실행되는 하나 이상의 컨테이너입니다. `kubectl get pods`는 `default` 네임스페이스만
      조회합니다. 다른 네임스페이스는 `-n`으로 선택하세요.
    explanation: >-
      READY는 파드의 컨테이너 수입니다. `1/1`은 하나 중 하나가 준비되었다는 뜻입니다. STATUS는 처음 몇 초 동안
      `ContainerCreating`이었다가 `Running`이 됩니다. RESTARTS는 컨테이너의 재시작 횟수입니다. 오브젝트가 보이지
      않으면 네임스페이스부터 확인하세요.
  all:
    title: 모든 네임스페이스에서 찾기
    text: >-
      오브젝트의 위치를 모르면 `-A`(모든 네임스페이스)를 사용합니다. 목록이 길기 때문에 특정 단어가 있는 줄만 남기는 `|
      grep 단어`로 걸러서 클러스터의 DNS 서버인 CoreDNS를 찾으세요.
    explanation: >-
      `-A`를 사용하면 첫 번째 열에 네임스페이스가 표시됩니다. CoreDNS 파드 2개는 `kube-system`에 있습니다. `-A`는
      검색용입니다. 이 파드를 이름으로 다루려면 여전히 `-n kube-system`이 필요합니다.
  labels:
    title: 레이블로 선택하기
    text: >-
      레이블은 오브젝트에 붙이는 키-값 쌍입니다. `-l`은 특정 레이블이 있는 오브젝트를 선택하고, `--show-labels`는
      레이블을 출력합니다.
    explanation: >-
      `web`의 레이블은 `tier=frontend`이므로 `cache`와 `worker`만 표시됩니다. 쿠버네티스도 레이블을 같은 방식으로
      사용합니다. 예를 들어 서비스는 트래픽을 받을 파드를 레이블 셀렉터로 찾습니다.
  exclude:
    title: 레이블 제외하기
    text: >-
      셀렉터에서 `!=`는 "같지 않음"을 뜻합니다. 이런 셀렉터는 작은따옴표로 감쌉니다. `bookshop`에서 `tier`가 `backend`가
      아닌 파드를 나열하세요.
    hints: >-
      `-n bookshop`과 `-l '키!=값'`을 사용하세요.
    explanation: >-
      `web`만 표시됩니다. 쉼표로 조건을 이으면 모두 만족하는 오브젝트만 선택됩니다(`-l 'app=shop,tier!=backend'`).
      셀렉터는 `kubectl delete`에도 쓸 수 있으며, 이때 `--now`는 파드의 종료 유예 시간을 1초로 줄입니다.
  describe:
    title: 파드의 상세 정보 보기
    text: >-
      `get`은 오브젝트마다 한 줄을 출력합니다. `describe`는 오브젝트의 상세 정보와 최근 이벤트를 출력합니다. `web`
      파드의 상세 정보를 확인하세요.
    explanation: >-
      맨 끝의 Events부터 읽으세요. 스케줄러가 파드를 노드에 할당했고, 그 노드의 kubelet이 이미지를 내려받아(pull)
      컨테이너를 시작했습니다. 파드가 시작되지 않는 이유는 대개 여기에 있습니다. 그 위에는 파드의 노드, 레이블, 이미지,
      상태가 있습니다.
  logs:
    title: 로그 읽기
    text: >-
      이벤트는 쿠버네티스가 파드에 한 일을, 로그는 애플리케이션이 출력한 내용을 보여 줍니다. `logs`에는 타입 없이
      파드 이름만 지정합니다. 컨테이너는 여러 개일 수 있으므로 `-c`로 선택합니다.
    explanation: >-
      컨테이너의 표준 출력과 표준 오류입니다. 주문 1002가 실패했지만 파드는 `Running`입니다. 쿠버네티스는 로그를
      해석하지 않습니다. `--tail=10`은 마지막 10줄을 출력하고, `-f`는 새 줄을 계속 출력합니다. `-c`가 없으면 보통 첫
      번째 컨테이너를 사용합니다. 컨테이너 이름은 `describe`로 확인합니다.
  errors:
    title: 로그 거르기
    text: 같은 로그에서 `ERROR`가 있는 줄만 출력하세요.
    hints: 이전 명령 뒤에 `| grep 단어`를 붙이세요.
    explanation: >-
      파이프(`|`)는 한 명령의 출력을 다음 명령으로 넘깁니다. `grep -i`는 대소문자를 무시하고, `grep -v`는 일치하지 않는
      줄만 남깁니다.
  wide:
    title: 열 더 보기
    text: >-
      `-o` 플래그는 출력 형식을 선택하며, `-o wide`는 표에 열을 추가합니다. `bookshop`의 파드가 어느 노드에서 실행되는지
      알아보세요.
    hints: >-
      `-n`과 `-o wide`를 함께 사용하세요.
    explanation: >-
      IP 열에는 파드의 IP 주소가, NODE 열에는 파드가 실행되는 노드가 표시됩니다. 창이 좁으면 각 행이 두 줄로
      나뉩니다.
  yaml:
    title: 오브젝트 전체 보기
    text: >-
      표는 요약입니다. `-o yaml`은 오브젝트를 `필드: 값` 형태의 텍스트 형식인 YAML로 출력합니다.
      내용이 길기 때문에 `head`로 앞부분만 표시하세요.
    explanation: >-
      `apiVersion`과 `kind`는 타입을 나타내고, `metadata`에는 이름, 네임스페이스, 레이블이 있습니다. 그 뒤에 두
      부분이 더 있습니다. `spec`은 사용자가 작성하는 의도한 상태이고, `status`는 쿠버네티스가 보고하는 현재
      상태입니다. `| head -11` 없이 실행하면 볼 수 있습니다.
  jsonpath:
    title: 필드 하나 추출하기
    text: >-
      `-o jsonpath`는 지정한 필드만 출력합니다. YAML 안의 경로를 점으로 이어서 씁니다. 파드의 IP 주소는 `status`의
      `podIP` 필드입니다.
    explanation: >-
      주소만 출력되고, `{"\n"}`이 줄을 바꿉니다. 값이나 로그를 파일에 저장하는 문제가 나올 수 있습니다. 명령
      뒤에 `> 파일`을 붙이고, `cat` 명령으로 결과를 확인하세요.
  field:
    title: 다른 필드 추출하기
    text: >-
      `web` 파드가 실행되는 노드의 이름만 출력하세요. `spec`의 `nodeName` 필드입니다.
    hints: 이전 명령의 경로를 `.spec.nodeName`으로 바꾸세요.
    explanation: >-
      경로를 모르면 먼저 `-o yaml`의 출력을 읽으세요. 목록에서 `[0]`은 첫 번째 항목을, `[*]`는 모든 항목을 선택합니다.
      예를 들어 `{.spec.containers[*].name}`은 파드에 있는 모든 컨테이너의 이름을 출력합니다.
  columns:
    title: 열 선택하기
    text: >-
      `-o custom-columns`는 `머리글:경로` 쌍으로 표를 만듭니다.
    explanation: >-
      경로는 jsonpath와 같고 중괄호만 없습니다. `--no-headers`는 첫 행을 생략합니다. 이름만 필요하면 `-o name`을
      사용하세요.
  sorted:
    title: 목록 정렬하기
    text: >-
      `--sort-by=경로`는 목록을 지정한 필드로 정렬합니다. `bookshop`의 파드를 `tier` 레이블의 값으로 정렬하고 레이블도
      함께 표시하세요. 레이블은 `metadata`의 `labels` 아래에 있습니다.
    hints: >-
      `--sort-by=.metadata.labels.tier`와 `--show-labels`를 사용하세요.
    explanation: >-
      항상 오름차순이므로 frontend인 `web`이 맨 끝에 옵니다. 오래된 오브젝트부터 나열하려면
      `--sort-by=.metadata.creationTimestamp`를 사용하세요.
  challenge:
    title: '직접 해 보기: 파드를 찾아 로그 저장하기'
    text: >-
      클러스터 어딘가에서 `app=ledger` 레이블이 있는 파드가 실행 중입니다. 이 파드를 찾아 로그를 홈 디렉터리의
      `ledger.log` 파일에 저장하세요.
    explanation: >-
      오브젝트를 찾고, 조사하고, 결과를 저장했습니다. 거의 모든 문제가 이렇게 시작합니다. `get`으로 무엇이 있는지 보고,
      `describe`로 상세 정보와 이벤트를, `logs`로 애플리케이션의 출력을 확인합니다. 공식 문서는 kubernetes.io의 "kubectl
      Quick Reference"입니다.
expectations:
  log: '`~/ledger.log` 파일에 저장된 파드의 로그'

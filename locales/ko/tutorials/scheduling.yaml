title: 스케줄링
summary: 노드 셀렉터, 리소스 요청, 테인트, 톨러레이션으로 파드가 실행될 위치를 제어합니다.
steps:
  selector:
    title: 특정 노드 요구하기
    text: >-
      스케줄러는 새 파드를 노드에 할당합니다. 파드는 선택 범위를 제한할 수 있습니다. 빠른 디스크가 필요한
      디플로이먼트의 매니페스트를 읽어 보세요.
    explanation: >-
      파드 템플릿의 `spec`에 있는 `nodeSelector`는 `disk=ssd` 레이블이 있는 노드에서만 파드를 실행할 수 있다는
      뜻입니다. 파드를 선택하는 디플로이먼트의 `selector`와 혼동하지 마세요.
  pending:
    title: 매니페스트 적용하기
    text: 이 레이블이 있는 노드는 없습니다. `tutorial/indexer.yaml`을 적용하고 파드를 나열하세요.
    prediction:
      question: 파드는 어떻게 될까요?
      choices:
        - text: 거부된다
          feedback: API 서버는 조건에 맞는 노드가 있는지 확인하지 않습니다.
        - text: 아무 노드에서나 실행된다
          feedback: 노드 셀렉터는 선호가 아니라 필수 조건입니다.
        - text: 노드를 기다린다
    hints: >-
      `kubectl apply -f`와 `kubectl get pods`를 사용하세요.
    explanation: >-
      파드가 `Pending` 상태입니다. API에는 존재하지만 노드가 없어서 컨테이너가 시작되지 않았습니다. 적합한 노드가
      생길 때까지 이 상태로 남습니다.
  events:
    title: 원인 찾기
    text: 스케줄러는 원인을 이벤트에 기록합니다. 파드의 이벤트에서 원인을 찾으세요.
    hints: >-
      `app=indexer` 레이블이 있는 파드의 상세 정보를 보세요. `| tail -4`는 마지막 네 줄만 남깁니다.
    explanation: >-
      `FailedScheduling` 이벤트는 모든 노드의 탈락 이유를 설명합니다. 워커 노드 2개는 노드 셀렉터와 일치하지
      않습니다(`didn't match Pod's node affinity/selector`). 컨트롤 플레인 노드에는 파드를 밀어내는 테인트가 있습니다.
      테인트와 어피니티는 곧 배웁니다. `kubectl events`는 네임스페이스의 모든 이벤트를 나열합니다.
  label:
    title: 노드에 레이블 붙이기
    text: 노드에도 다른 오브젝트처럼 레이블이 있습니다. 파드가 요구하는 레이블을 node01에 붙이세요.
    explanation: >-
      스케줄러가 변경을 감지하고 대기 중인 파드를 node01에 할당했습니다. 파드를 다시 생성할 필요가 없었습니다. `kubectl
      get pods -o wide`의 NODE 열에서 확인하세요. 기존 레이블의 값을 바꾸려면 `--overwrite`를 붙이세요.
  requests:
    title: 리소스 요청하기
    text: >-
      요청(request)은 컨테이너에 예약되는 CPU나 메모리의 양입니다. CPU 16개를 요청하고 이벤트를 확인하세요.
    explanation: >-
      node01에는 CPU가 2개뿐이므로 새 파드는 `Insufficient cpu` 때문에 `Pending` 상태입니다. 스케줄러는 실제
      사용량이 아니라 다른 파드가 아직 예약하지 않은 양과 요청을 비교합니다. 예약된 양은 `kubectl describe node
      node01`의 `Allocated resources`에 표시됩니다.
  fit:
    title: 파드 크기 맞추기
    text: >-
      CPU는 보통 밀리코어 단위로 요청하며, `100m`은 CPU 하나의 10분의 1입니다. `indexer`의 CPU 요청을 `100m`으로
      낮추세요.
    hints: 새 값으로 `kubectl set resources`를 다시 실행하세요.
    explanation: >-
      이 파드는 노드에 들어가므로 롤아웃이 완료되었습니다. 제한(`--limits`)은 요청과 달리 실행 중인 컨테이너가 사용할 수
      있는 상한입니다. 컨테이너는 CPU 제한에 도달하면 스로틀링되고, 메모리 제한을 넘으면 강제 종료됩니다. 메모리는
      쉼표로 이어 씁니다(`cpu=100m,memory=64Mi`).
  sized:
    title: 매니페스트의 리소스 요청
    text: 요청과 제한은 매니페스트에도 쓸 수 있습니다. 예제를 읽어 보세요.
    explanation: >-
      `resources`는 컨테이너의 필드이므로 `image`와 줄을 맞춥니다. `requests`와 `limits`에는 모두 `cpu`와 `memory`를 쓸
      수 있습니다. `kubectl set resources`는 같은 필드를 디플로이먼트의 파드 템플릿에 씁니다.
  taint:
    title: 노드에 테인트 설정하기
    text: >-
      노드 셀렉터가 파드를 특정 노드로 끌어온다면, 테인트는 반대로 파드를 노드에서 밀어냅니다. 테인트는 `키=값:효과`
      형식입니다. node01을 한 팀 전용으로 예약하세요.
    explanation: >-
      `NoSchedule` 효과는 새 파드에만 적용되므로 `indexer`는 계속 실행됩니다. `NoExecute`라면 실행 중인 파드도
      축출합니다. 이 클러스터의 컨트롤 플레인 노드에도 `NoSchedule` 테인트가 있어서 사용자의 파드가 그곳에서 실행되지 않습니다.
  repelled:
    title: 파드 대체하기
    text: 디플로이먼트가 새 파드를 생성하도록 `indexer` 파드를 삭제한 뒤 이벤트를 확인하세요.
    prediction:
      question: 새 파드는 어디에서 실행될까요?
      choices:
        - text: node01
          feedback: 레이블이 일치해도 테인트는 무시되지 않습니다.
        - text: node02
          feedback: 노드 셀렉터는 여전히 적용되며 node02에는 그 레이블이 없습니다.
        - text: 실행되지 않는다
    hints: >-
      `kubectl delete pod`와 `kubectl describe pod`에 `-l app=indexer`를 사용하세요.
    explanation: >-
      이제 두 노드에는 `untolerated taint`가 있고, 나머지 하나는 노드 셀렉터와 일치하지 않습니다. 노드는 파드의 요구
      사항을 모두 충족해야 하므로 대체 파드는 `Pending` 상태입니다.
  tolerate:
    title: 테인트 허용하기
    text: >-
      톨러레이션이 있는 파드는 테인트를 무시할 수 있습니다. 톨러레이션이 있는 이 매니페스트를 확인하고 적용하세요.
    explanation: >-
      톨러레이션의 키, 값, 효과가 테인트와 같으므로 파드가 다시 node01에서 실행됩니다. 값이 없는 테인트에는 `operator:
      Exists`를 씁니다. 톨러레이션은 노드를 허용할 뿐이므로, 선택하려면 노드 셀렉터도 필요합니다.
  untaint:
    title: 테인트 제거하기
    text: 테인트나 레이블을 제거하려면 키 뒤에 빼기 기호를 붙입니다. node01에서 `team` 테인트를 제거하세요.
    hints: >-
      `kubectl taint`의 마지막 인자는 `team-`입니다.
    explanation: >-
      node01이 다시 모든 파드를 받습니다. `kubectl describe node 이름`은 테인트를 한 줄에 하나씩 보여 줍니다.
  affinity:
    title: 레플리카 분산하기
    text: >-
      어피니티 규칙은 노드 셀렉터보다 다양한 조건을 표현합니다. 새 `mirror` 디플로이먼트에는 레플리카 2개와 다음 규칙이
      있습니다.
    explanation: >-
      `podAntiAffinity`는 파드를 `app=mirror` 레이블이 있는 파드와 떨어뜨려 놓습니다. `topologyKey`는 그 기준이 되는
      노드 레이블로, 여기서는 호스트입니다. `podAffinity`는 파드를 다른 파드 곁으로, `nodeAffinity`는 특정 레이블이 있는
      노드로 끌어옵니다. `required` 규칙은 반드시 충족해야 하고, `preferred` 규칙은 노드의 순위만 정합니다.
  crowded:
    title: 노드보다 많은 레플리카
    text: >-
      `mirror`의 레플리카를 3개로 늘리고 파드를 나열하세요.
    prediction:
      question: 파드는 몇 개가 실행될까요?
      choices:
        - text: '2개'
        - text: '3개'
          feedback: 이 규칙은 필수이고 세 번째 노드에는 컨트롤 플레인 테인트가 있습니다.
    hints: >-
      `kubectl scale`과 `kubectl get pods`를 사용하세요.
    explanation: >-
      워커 노드마다 이미 파드가 하나씩 있으므로 세 번째 파드는 `Pending` 상태입니다. 이런 제한 없이 고르게 분산하려면
      `topologySpreadConstraints`를 사용합니다.
  require:
    title: 노드 어피니티 작성하기
    text: >-
      `tutorial/archiver.yaml`의 파드에 `disk` 레이블이 `ssd` 또는 `nvme`인 노드를 요구하는 노드 어피니티를 추가하고
      적용하세요. 구조는 문서(시험에서는 kubernetes.io)에서 복사하세요.
    hints: 문서에서 `node affinity`를 검색하세요. 규칙은 `spec.affinity.nodeAffinity` 아래에 `In` 연산자로 작성합니다.
    explanation: >-
      노드 셀렉터는 값을 하나만 허용하지만 `In`은 여러 개를 허용합니다. `NotIn`, `Exists`, `DoesNotExist`, `Gt`, `Lt`
      연산자도 있습니다. 노드는 한 항목의 표현식을 모두 충족해야 하며, `nodeSelectorTerms` 중 하나만 맞으면 됩니다.
  priority:
    title: 파드에 우선순위 지정하기
    text: >-
      프라이어리티클래스는 우선순위에 이름을 붙입니다. 하나를 생성하고 `indexer`의 `restartPolicy` 위에
      `priorityClassName: indexing`을 추가하세요.
    explanation: >-
      새 파드의 우선순위는 0이 아니라 1000입니다. 스케줄러는 값이 높은 파드를 먼저 처리하고, 들어갈 노드가 없으면
      우선순위가 낮은 파드를 선점(축출)할 수 있습니다. `kubectl get priorityclasses`에는 내장된 `system-` 클래스 두 개도
      표시됩니다.
  challenge:
    title: '직접 해 보기: 파드 스케줄링하기'
    text: >-
      `tutorial/trainer.yaml`로 만든 새 `trainer` 파드가 `Pending` 상태입니다. controlplane에서 실행되고, 다른 노드에는
      스케줄링될 수 없으며, CPU 요청은 남아 있는 파드로 교체하세요. 노드의 테인트는 변경하지 마세요.
    explanation: >-
      노드에 맞는 요청, 노드를 허용하는 톨러레이션, 노드를 선택하는 규칙이 모두 필요했습니다. `Pending` 파드가 있으면
      `FailedScheduling` 이벤트를 읽은 다음, 파드의 요구 사항이나 노드를 변경하세요. 공식 문서는 kubernetes.io의
      "Assigning Pods to Nodes"입니다.
expectations:
  priority: 값이 1000인 indexing 프라이어리티클래스
  prioritized: indexer 파드 템플릿의 priorityClassName 값 indexing
  label: node01의 disk=ssd 레이블
  running: 실행 중인 파드(몇 초 걸립니다)
  request: CPU 요청이 100m인 indexer 디플로이먼트
  taint: node01의 team=search:NoSchedule 테인트
  toleration: 톨러레이션이 있는 indexer 디플로이먼트
  untainted: team 테인트가 없는 node01
  required: disk In ssd, nvme 노드 어피니티가 필수인 archiver 파드
  placed: controlplane에 할당된 trainer 파드
  selected: trainer 파드의 노드 셀렉터 또는 필수 노드 어피니티
  tolerant: controlplane의 테인트에 대한 trainer 파드의 톨러레이션
  requested: trainer 파드의 CPU 요청

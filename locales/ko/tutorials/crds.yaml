title: 커스텀 리소스와 오퍼레이터
summary: API를 탐색하고, 커스텀리소스데피니션으로 종류를 추가하고, 이를 처리하는 오퍼레이터를 설치합니다.
steps:
  resources:
    title: 리소스 타입 나열하기
    text: >-
      API는 그룹으로 나뉩니다. `kubectl api-resources`는 API 서버가 제공하는 리소스 타입을 나열합니다. `apps` 그룹의
      타입을 나열하세요.
    explanation: >-
      `APIVERSION`(그룹과 버전)과 `KIND`는 매니페스트에 적는 값입니다. 파드와 서비스는 이름이 없는 코어 그룹에 속하므로
      `v1`만 적습니다. `--namespaced=true`나 `--namespaced=false`, `--verbs=list`로 필터링할 수도 있습니다.
  scope:
    title: 목록 필터링하기
    text: 네임스페이스에 속하지 않는 리소스 타입의 이름만 출력하세요.
    hints: >-
      `--namespaced=false`와 `-o name`을 함께 사용하세요.
    explanation: >-
      전체 이름의 형식은 `PLURAL.GROUP`입니다. 그중에 `customresourcedefinitions`가 있습니다.
      커스텀리소스데피니션(CRD)은 이 목록에 타입을 추가합니다. 게이트웨이 API도 이 방식으로 설치됩니다.
  unknown:
    title: 알 수 없는 종류
    text: >-
      `tutorial/backup.yaml`에는 `Backup` 종류의 오브젝트가 정의되어 있습니다. 읽고 적용해 보세요. 오류가 발생합니다.
    hints: >-
      `cat`과 `kubectl apply -f`를 사용하세요.
    explanation: >-
      `no matches for kind`는 API 서버가 이 그룹과 버전에서 그 종류를 제공하지 않는다는 뜻입니다. 매니페스트에 오타가
      있거나 CRD가 없는 경우입니다.
  define:
    title: 종류 정의하기
    text: >-
      `Backup`의 CRD를 읽고 적용하세요.
    explanation: >-
      CRD의 이름은 `PLURAL.GROUP`이어야 합니다. `scope`는 `Namespaced` 또는 `Cluster`입니다. 버전마다 필드의 타입과
      규칙을 나열한 스키마가 있고, 오브젝트는 `storage: true`인 한 버전으로 저장됩니다. 새 종류의 오브젝트를 커스텀
      리소스라고 합니다.
  explain:
    title: 문서 읽기
    text: kubectl은 새 종류를 내장 종류와 똑같이 다룹니다. Backup의 `spec.keep` 필드 문서를 출력하세요.
    hints: >-
      `kubectl explain`에 종류와 경로를 점으로 이어 지정하세요.
    explanation: >-
      타입과 설명은 스키마에서 가져옵니다. 두 그룹에 같은 이름의 종류가 있으면 `--api-version=ops.example.com/v1`로
      하나를 선택하세요.
  invalid:
    title: Backup 다시 적용하기
    text: >-
      `tutorial/backup.yaml`에는 `keep: 90`이 있습니다. 다시 적용하세요.
    prediction:
      question: 이번에는 Backup이 받아들여질까요?
      choices:
        - text: 종류가 있으므로 받아들여진다
          feedback: CRD는 어떤 값이 유효한지도 정의합니다.
        - text: 유효하지 않아 거부된다
    hints: 그 파일로 `kubectl apply -f`를 다시 실행하세요.
    explanation: >-
      API 서버는 커스텀 리소스를 스키마로 검증하며, 이 스키마는 최대 30까지 허용합니다. 오류에는 필드와 규칙이
      표시됩니다.
  create:
    title: 커스텀 리소스 생성하기
    text: >-
      `tutorial/backup.yaml`을 고쳐 Backup을 생성한 뒤 Backup을 나열하세요.
    prediction:
      question: 클러스터는 Backup으로 무엇을 할까요?
      choices:
        - text: 잡을 시작한다
          feedback: CRD에는 오브젝트를 처리할 코드가 없습니다.
        - text: 저장만 한다
    hints: >-
      `keep`을 1에서 30 사이의 값으로 바꿔 적용하고 `kubectl get backups`를 실행하세요.
    explanation: >-
      오브젝트가 저장될 뿐 아무 일도 일어나지 않습니다. Backup을 감시하는 컨트롤러가 없기 때문입니다. CRD는 데이터만
      추가합니다. 파드에서 실행되면서 커스텀 리소스를 통해 애플리케이션을 관리하는 컨트롤러를 오퍼레이터라고 합니다.
  delete:
    title: CRD 삭제하기
    text: >-
      `backups.ops.example.com` CRD를 삭제하세요. 타입의 약칭은 `crd`입니다.
    prediction:
      question: nightly Backup은 어떻게 될까요?
      choices:
        - text: 삭제된다
        - text: 보존된다
          feedback: 커스텀 리소스는 CRD 없이 존재할 수 없습니다.
        - text: 삭제를 막는다
          feedback: 쿠버네티스는 사용 중인 CRD를 보호하지 않습니다.
    hints: >-
      `kubectl delete crd`에 전체 이름을 지정하세요.
    explanation: >-
      CRD를 삭제하면 모든 네임스페이스의 해당 커스텀 리소스가 경고 없이 삭제되며, CRD를 다시 적용해도 복원되지 않습니다.
      그래서 `helm uninstall`은 보통 CRD를 남겨 둡니다.
  operator:
    title: 오퍼레이터 설치하기
    text: >-
      `keeper` 차트에는 비밀 정보 저장소를 운영하는 오퍼레이터가 들어 있습니다. 전용 네임스페이스에 설치하세요.
    explanation: >-
      오퍼레이터는 세 부분으로 이루어집니다. CRD, 컨트롤러를 실행하는 디플로이먼트, 컨트롤러에 필요한 RBAC 권한을 가진
      서비스어카운트입니다.
  find:
    title: 추가된 종류 찾기
    text: 오퍼레이터가 어떤 리소스 타입을 추가했는지 알아보세요. 그룹 이름에 `keeper`가 들어 있습니다.
    hints: CRD를 나열하고 `| grep keeper`로 맞는 줄만 남기세요.
    explanation: >-
      `keeper.example.com` 그룹의 `vaultlets` 타입입니다. `grep`은 패턴이 들어 있는 줄을 출력하므로 패턴이 짧으면 다른
      그룹도 걸릴 수 있습니다. 파일에 저장하기 전에 결과를 확인하세요.
  fields:
    title: 필드 나열하기
    text: >-
      `--recursive`는 모든 깊이의 필드 이름을 설명 없이 나열합니다.
    explanation: >-
      Vaultlet에는 설정이 두 개 있고 `members`는 필수입니다. 처음 보는 종류의 매니페스트를 작성할 때 가장 빠른
      방법입니다.
  vaultlet:
    title: 오퍼레이터 동작 보기
    text: >-
      `tutorial/vaultlet.yaml`을 읽고 적용하세요. 그런 다음 default 네임스페이스의 파드를 나열해 오퍼레이터가 한 일을
      확인하세요.
    hints: >-
      `kubectl apply -f`와 `kubectl get pods`를 사용하세요.
    explanation: >-
      오퍼레이터가 스테이트풀셋을 생성했고, 그 상태를 Vaultlet의 상태에 기록합니다. `kubectl get vaultlets`로
      확인하세요. 커스텀 리소스가 효과가 없으면 이벤트와 오퍼레이터 파드의 로그를 확인합니다.
  drift:
    title: 오퍼레이터 거스르기
    text: >-
      `safe` 스테이트풀셋을 레플리카 3개로 늘린 다음 스테이트풀셋을 나열하세요.
    prediction:
      question: 레플리카는 몇 개일까요?
      choices:
        - text: '1개'
        - text: '3개'
          feedback: 이 스테이트풀셋은 오퍼레이터의 것이어서 변경이 덮어써집니다.
    hints: >-
      `kubectl scale statefulset`과 `kubectl get statefulsets`를 사용하세요.
    explanation: >-
      오퍼레이터가 곧바로 1개로 되돌렸습니다. 다른 컨트롤러와 마찬가지로 원하는 상태와의 차이를 바로잡으며, 그 원하는
      상태는 커스텀 리소스에 있습니다.
  challenge:
    title: '직접 해 보기: 저장소 설정하기'
    text: >-
      `safe`가 파드 3개를 실행하게 하세요. 또한 하드웨어 보안 모듈(hardware security module)로 봉인이 해제되도록
      설정하세요. 필드와 값은 이 종류의 문서에 있습니다.
    explanation: >-
      어떤 오퍼레이터든 방법은 같습니다. `kubectl get crd`로 종류를 찾고, `kubectl explain`으로 필드를 읽고, 커스텀
      리소스를 변경한 다음 상태를 확인합니다. 공식 문서는 kubernetes.io의 "Custom Resources"입니다.
expectations:
  defined: backups.ops.example.com CRD
  deleted: backups.ops.example.com CRD 삭제
  operator: keeper 네임스페이스의 keeper 릴리스
  running: 오퍼레이터 실행 중(몇 초 소요)
  drift: safe 스테이트풀셋 스케일링 시도
  members: safe의 원하는 상태가 파드 3개
  seal: 하드웨어 보안 모듈로 safe의 봉인 해제
  ready: 준비된 파드 3개(몇 초 소요)

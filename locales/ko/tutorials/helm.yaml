title: Helm으로 애플리케이션 설치하기
summary: 차트를 찾아 원하는 값으로 설치하고, 업그레이드하고, 잘못된 업그레이드를 롤백합니다.
steps:
  repo:
    title: 리포지터리 추가하기
    text: >-
      Helm은 쿠버네티스의 패키지 관리자입니다. 패키지를 차트라고 하며, 차트는 리포지터리에 게시됩니다. 리포지터리를
      `lab`이라는 이름으로 추가하세요.
    explanation: >-
      Helm이 이름과 차트 목록을 이 호스트에 저장했습니다. 클러스터는 바뀌지 않았습니다. `helm repo update`는 목록을 다시
      내려받습니다. 리포지터리를 추가하지 않고 차트를 쓰려면 `--repo URL`과 차트 이름만 지정하세요.
  search:
    title: 차트 찾기
    text: 리포지터리에서 `postcard`를 검색하세요. `--versions`는 최신 버전뿐 아니라 모든 버전을 나열합니다.
    explanation: >-
      차트의 전체 이름은 `lab/postcard`입니다. `CHART VERSION`은 패키지의 버전이며 `--version`으로 선택합니다. `APP
      VERSION`은 그 안에 든 소프트웨어의 버전입니다.
  values:
    title: 값 읽기
    text: 차트에는 매니페스트의 템플릿이 들어 있고, 차트의 설정을 값(values)이라고 합니다. 값과 기본값을 출력하세요.
    explanation: >-
      값의 이름은 차트마다 다릅니다. `--set replicaCount=2`로 값을 바꾸고, 중첩된 값은 `--set image.tag=1.28`처럼 점으로
      구분합니다. 값이 많으면 YAML 파일에 적어 `-f FILE`로 전달하세요.
  template:
    title: 매니페스트 미리 보기
    text: >-
      `helm template`은 템플릿에 값을 넣어 렌더링한 결과를 출력합니다. `card`는 이 설치본에 붙일 이름입니다.
    explanation: >-
      평범한 매니페스트이며 디플로이먼트에 `replicas: 2`가 들어 있습니다. 설치된 것은 없습니다. 저장하려면 `>`로 출력을
      리다이렉트하세요.
  install:
    title: 릴리스 설치하기
    text: >-
      설치된 차트를 릴리스라고 합니다. 1.3.2 버전을 `card` 릴리스로 설치하세요. `--create-namespace`는 네임스페이스가
      없으면 생성합니다.
    explanation: >-
      Helm이 오브젝트를 생성하고, 이를 릴리스의 리비전 1로 같은 네임스페이스의 시크릿에 기록했습니다. 대부분의 차트는
      `app.kubernetes.io/instance` 레이블에 릴리스 이름을 넣으므로 파드가 어느 릴리스에 속하는지 알 수 있습니다.
  list:
    title: 릴리스 찾기
    text: >-
      `helm list`는 릴리스를 나열하며, 네임스페이스는 kubectl과 같은 플래그로 선택합니다. `card`를 찾으세요.
    hints: >-
      `-n post`나 `-A`를 추가하세요.
    explanation: >-
      릴리스는 네임스페이스에 속하므로 릴리스를 다루는 모든 명령에 `-n`이 필요합니다. 상태는 `deployed`입니다. 명령이
      중단되면 `pending-install` 같은 상태가 남으며, 이런 릴리스는 `helm list -A --pending`으로 나열합니다.
  upgrade:
    title: 릴리스 업그레이드하기
    text: >-
      `helm upgrade`는 값이나 차트 버전을 바꿉니다. 인사말을 바꾸세요.
    prediction:
      question: 디플로이먼트의 레플리카는 몇 개가 될까요?
      choices:
        - text: 설치할 때 지정한 수
          feedback: 이 업그레이드는 이전의 `--set`을 유지하지 않습니다.
        - text: 차트의 기본값
    explanation: >-
      레플리카는 1개뿐입니다. `--set`이나 `-f`를 쓴 업그레이드는 차트의 기본값에서 시작하므로 이전 값이 사라졌습니다.
      이전 값을 유지하려면 `--reuse-values`를 사용합니다. `--version`이 없어서 차트도 최신 버전으로 바뀌었습니다. 직접
      설정한 값은 `helm get values card -n post`로 확인합니다.
  reuse:
    title: 다른 값 유지하기
    text: 인사말을 유지하면서 `card`를 다시 레플리카 2개로 업그레이드하세요.
    hints: >-
      `helm upgrade`에 `--reuse-values`와 `--set replicaCount=2`를 사용하세요.
    explanation: >-
      업그레이드할 때마다 리비전이 추가됩니다. 릴리스의 오브젝트는 kubectl이 아니라 Helm으로 변경하세요. kubectl로 바꾼
      내용은 Helm에 기록되지 않아 다음 업그레이드에서 되돌려지거나 충돌할 수 있습니다.
  break:
    title: 릴리스 고장 내기
    text: >-
      `card`를 다시 업그레이드하면서 `image.tag`를 존재하지 않는 `9.99`로 설정하세요. 다른 값은 유지하세요.
    prediction:
      question: Helm은 무엇을 보고할까요?
      choices:
        - text: 성공
        - text: 오류
          feedback: 기본적으로 Helm은 파드를 기다리지 않습니다.
        - text: 롤백
          feedback: Helm은 요청할 때만 롤백합니다.
    hints: 직전 명령을 `--set image.tag=9.99`로 다시 실행하세요.
    explanation: >-
      API 서버가 오브젝트를 받아들였으므로 Helm은 `deployed`라고 보고합니다. 하지만 `kubectl get pods -n post`를 보면 새
      파드가 이미지를 가져오지 못합니다. `--wait`를 쓰면 Helm이 파드를 기다리고, 준비되지 않으면 실패합니다.
  history:
    title: 리비전 나열하기
    text: Helm은 각 리비전의 차트와 값을 보관합니다.
    explanation: >-
      마지막 리비전이 현재 리비전이고 나머지는 `superseded`입니다. `helm rollback RELEASE REVISION`으로 그중 하나를
      복원하며, 번호를 생략하면 바로 이전 리비전을 복원합니다. 리비전의 값은 `helm get values`에 `--revision`을 붙여
      확인합니다.
  rollback:
    title: 롤백하기
    text: 레플리카 2개와 바꾼 인사말로 정상 동작하던 마지막 리비전으로 `card`를 롤백하세요.
    hints: >-
      `helm rollback`에 릴리스, 리비전 번호, `-n`을 지정하세요.
    explanation: >-
      롤백은 이력을 지우지 않고 예전 내용으로 새 리비전을 추가합니다. `helm history card -n post`로 확인하세요.
  uninstall:
    title: 릴리스 제거하기
    text: >-
      `helm uninstall`은 릴리스와 그 오브젝트를 삭제합니다. `card`를 제거하세요.
    hints: 릴리스 이름과 네임스페이스를 지정하세요.
    explanation: >-
      오브젝트와 이력은 삭제되고 네임스페이스는 남습니다. kubectl로 디플로이먼트만 삭제했다면 릴리스와 나머지 오브젝트는
      그대로 남았을 것입니다.
  challenge:
    title: '직접 해 보기: 차트 설치하기'
    text: >-
      `kiosk` 차트를 새 네임스페이스 `fair`에 `booth` 릴리스로, 레플리카 3개로 설치하세요. 앱 버전이 1.28인 차트 버전을
      사용하세요.
    explanation: >-
      대부분의 차트는 이름이 틀린 값을 오류 없이 무시합니다. `helm show values`로 이름을 확인하고 kubectl로 결과를
      검증하세요. 공식 문서는 helm.sh의 "Using Helm"입니다.
expectations:
  installed: 차트 버전 1.3.2, 레플리카 2개인 post의 card 릴리스
  greeting: greeting 값이 Hello
  replicas: 릴리스의 레플리카 2개
  revision: 릴리스의 새 리비전
  broken: card 릴리스의 이미지 태그 9.99
  restored: 존재하는 이미지 태그
  uninstalled: card 릴리스 제거
  booth: fair 네임스페이스의 booth 릴리스
  version: 앱 버전이 1.28인 kiosk 차트 버전
  three: 릴리스의 레플리카 3개

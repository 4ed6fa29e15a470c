title: 파드와 매니페스트
summary: 파드를 실행하고, 매니페스트를 생성하고, kubectl apply로 파드를 변경합니다.
steps:
  run:
    title: 파드 실행하기
    text: >-
      파드는 쿠버네티스의 최소 실행 단위로, IP 주소를 공유하는 하나 이상의 컨테이너입니다. 컨테이너는 애플리케이션
      패키지인 이미지로 시작합니다. nginx 웹 서버 이미지로 `homepage` 파드를 실행하세요.
    explanation: >-
      `pod/homepage created`는 API 서버가 파드를 저장했다는 뜻일 뿐입니다. 그 뒤에 스케줄러가 노드를 선택하고, 그
      노드의 kubelet이 이미지를 가져와 컨테이너를 시작했습니다. `kubectl get pods`로 `Running` 상태를 확인하세요.
      이미지 이름에서 콜론 뒤는 버전을 선택하는 태그입니다.
  exec:
    title: 컨테이너에서 명령 실행하기
    text: >-
      `kubectl exec`는 컨테이너 안에서 명령을 실행합니다. `--` 뒤가 실행할 명령입니다. nginx의 버전을 확인하세요.
    explanation: >-
      버전이 이미지의 태그와 일치합니다. 명령은 자체 파일과 프로그램이 있는 컨테이너 안에서 실행되었습니다. 대화형
      셸은 `kubectl exec -it homepage -- sh`로 열고 `exit`로 나옵니다.
  release:
    title: 컨테이너의 파일 읽기
    text: >-
      `cat` 명령은 파일의 내용을 출력합니다. 컨테이너의 `/etc/os-release` 파일을 출력하여 이미지가 어떤 리눅스 배포판을
      기반으로 하는지 확인하세요.
    hints: >-
      `kubectl exec homepage --` 뒤에 `cat` 명령을 쓰세요.
    explanation: >-
      이 파일은 노드가 아니라 이미지에서 온 것입니다. `kubectl run`으로 컨테이너를 설정할 수도 있습니다.
      `--env=이름=값`은 환경 변수를, `--port`는 포트를, `--labels`(또는 `-l`)는 파드의 레이블을 지정합니다.
  delete:
    title: 파드 삭제하기
    text: >-
      `homepage` 파드를 삭제하세요. 이 파드를 관리하는 디플로이먼트는 없습니다.
    prediction:
      question: 파드가 대체될까요?
      choices:
        - text: 새 파드로 대체된다
          feedback: 파드는 컨트롤러만 대체하는데 이 파드에는 컨트롤러가 없습니다.
        - text: 그대로 사라진다
        - text: kubelet이 재시작한다
          feedback: kubelet은 파드가 존재하는 동안에만 컨테이너를 재시작합니다.
    hints: >-
      `kubectl delete 타입 이름`을 사용하세요.
    explanation: >-
      파드가 사라졌고 다시 생성되지 않습니다. 설정도 명령에만 있었으므로 함께 사라졌습니다. 오브젝트의 정의를
      보관하려면 오브젝트를 기술하는 YAML 파일인 매니페스트를 작성합니다.
  generate:
    title: 매니페스트 생성하기
    text: >-
      매니페스트를 처음부터 작성할 일은 드뭅니다. `--dry-run=client`를 사용하면 kubectl이 오브젝트를 구성만 하고
      생성하지 않으며, `-o yaml`은 이를 출력합니다. 결과를 파일에 저장하세요.
    explanation: >-
      `>`가 출력을 파일로 보냈으므로 아무것도 표시되지 않고, 파드도 아직 없습니다. 시험에서 매니페스트를 시작하는
      가장 빠른 방법입니다. `kubectl create`와 `kubectl expose`에도 사용할 수 있습니다.
  read:
    title: 매니페스트 읽기
    text: >-
      파일을 출력하세요. YAML에서 들여쓰기는 필드의 소속을 나타내고, 대시는 목록의 항목을 시작합니다. 한 줄로 쓸 때는 필드를
      `{a: 1, b: 2}`로, 목록을 `[a, b]`로 씁니다.
    explanation: >-
      `kind`는 타입이고 `metadata`에는 이름과 레이블이 있습니다. `spec`은 의도한 상태로, `containers`의
      각 항목에 `image`가 있습니다.
  apply:
    title: 매니페스트 적용하기
    text: >-
      `kubectl apply`는 `-f`로 지정한 파일의 내용에 클러스터를 맞춥니다. 오브젝트가 없으면 생성합니다.
    explanation: >-
      `pod/blog created`가 출력됩니다. `kubectl run`과 달리 이 명령은 반복해도 안전합니다. 파드가 이미 있으면
      `apply`는 파일과 다른 부분만 변경합니다.
  update:
    title: 매니페스트 변경하기
    text: '편집기에서 `run: blog` 레이블을 `tier: web`으로 바꾸세요. 파일을 저장하고 다시 적용하세요.'
    explanation: >-
      이번에는 `pod/blog configured`가 출력됩니다. `apply`가 새 레이블을 추가하고 파일에서 사라진 레이블을 제거했으며,
      컨테이너는 계속 실행 중입니다. `kubectl get pods --show-labels`로 확인하세요.
  explain:
    title: 필드 찾아보기
    text: >-
      `kubectl explain`은 매니페스트의 모든 필드를 설명하며 시험에서도 사용할 수 있습니다. 파드의 `spec`에 있는
      `restartPolicy`를 찾아보세요.
    explanation: >-
      필드의 설명과 가능한 값(`Always`, `Never`, `OnFailure`)이 표시됩니다. 기본값인 `Always`에서는 컨테이너가
      종료될 때마다 kubelet이 재시작합니다. 필드 이름을 모르면 `kubectl explain pod.spec`으로 목록을 확인하세요.
  lookup:
    title: 중첩된 필드 찾아보기
    text: >-
      파드의 `spec`에 있는 `containers`의 각 항목에는 `imagePullPolicy` 필드를 쓸 수 있습니다. 가능한 값을 찾아보세요.
    hints: 타입과 필드 이름 3개를 점으로 이으세요.
    explanation: >-
      이 필드는 kubelet이 이미지를 언제 내려받을지 결정합니다. `--recursive`는 경로 아래의 모든 필드를 트리로 출력하고,
      `kubectl api-resources`는 모든 타입과 짧은 이름을 나열합니다.
  immutable:
    title: 재시작 정책 변경하기
    text: >-
      `tutorial/blog.yaml`에서 재시작 정책을 `Always`에서 `Never`로 바꾸고 파일을 적용하세요.
    prediction:
      question: apply의 결과는 무엇일까요?
      choices:
        - text: 파드를 변경한다
          feedback: 레이블은 메타데이터이지만 이 필드는 `spec`에 있습니다.
        - text: 파드를 다시 생성한다
          feedback: >-
            `apply`는 변경을 위해 오브젝트를 삭제하지 않습니다.
        - text: 오류로 실패한다
    hints: >-
      `vim`으로 파일을 편집하고 `kubectl apply -f`를 다시 실행하세요.
    explanation: >-
      `-`와 `+`가 붙은 줄이 거부된 변경입니다. 파드의 `spec`은 대부분 불변이어서 생성한 뒤에는 바꿀 수 없습니다. 오류의
      첫 줄인 `pod updates may not change fields`는 이미지 등 몇몇 필드만 변경할 수 있다는 뜻입니다.
  replace:
    title: 파드 교체하기
    text: >-
      불변 필드를 바꾸려면 파드를 삭제하고 다시 생성합니다. `replace --force`는 두 작업을 모두 수행합니다.
    explanation: >-
      기존 파드가 삭제되고 이름이 같은 새 파드가 생성되었습니다. 그 사이에 애플리케이션은 중단되었습니다. 다음
      튜토리얼에서는 중단 없이 파드를 교체하는 디플로이먼트를 배웁니다. `kubectl edit deployment 이름`은 디플로이먼트를
      vim으로 열며, 파드의 `spec`은 `spec.template` 아래에 있습니다.
  sidecar:
    title: 컨테이너가 2개인 파드
    text: >-
      사이드카는 애플리케이션 옆에서 실행되는 보조 컨테이너입니다. 이 매니페스트를 읽고 적용하세요. `command`는
      컨테이너가 실행할 명령입니다.
    explanation: >-
      `initContainers`는 먼저 시작되며 보통은 종료되어야 나머지가 시작됩니다. `restartPolicy: Always`를 지정하면
      사이드카로 계속 실행됩니다. `volumes`는 파드와 수명이 같은 디렉터리인 `emptyDir`를 정의하고, `volumeMounts`는 이를
      두 컨테이너의 `/logs`에 연결합니다.
  container:
    title: 컨테이너 선택하기
    text: >-
      `app` 컨테이너는 파일에만 기록하고, `shipper`가 그 파일을 출력합니다. `journal` 파드에 있는 `shipper` 컨테이너의
      로그를 읽으세요.
    hints: >-
      `kubectl logs`는 `-c 이름`으로 컨테이너를 선택합니다.
    explanation: >-
      `-c`가 없으면 보통 `containers`의 첫 번째 항목을 사용합니다. `kubectl exec`에도 같은 플래그가 있습니다. 두
      컨테이너가 모두 준비되었으므로 `kubectl get pods`에는 `2/2`로 표시됩니다. `busybox`는 기본 도구가 든 작은
      이미지이고, `sh -c`는 셸 명령 한 줄을 실행합니다. `tail -f`는 파일에 추가되는 내용을 계속 출력하고, `tail -F`는
      파일이 없어도 기다립니다.
  challenge:
    title: '직접 해 보기: 파드 생성하기'
    text: >-
      `tier=cache` 레이블과 컨테이너 두 개가 있는 `sessions` 파드를 생성하세요. 하나는 `redis:7` 이미지를 실행합니다. 다른
      하나는 이름이 `web`이고 `nginx:1.27`을 실행합니다.
    explanation: >-
      두 컨테이너가 실행 중입니다. 플래그로 충분하면 명령 하나를 사용하세요. 그렇지 않으면 `--dry-run=client -o yaml`로
      매니페스트를 생성하고 편집해서 적용하세요. 공식 문서는 kubernetes.io의 "Pods"입니다.
expectations:
  homepage: nginx:1.27 이미지를 사용하는 homepage 파드
  ready: 준비된 파드(몇 초 걸립니다)
  deleted: homepage 파드 삭제
  generated: '`tutorial/blog.yaml` 파일에 저장된 blog 파드의 매니페스트'
  blog: blog 파드 생성
  updated: tier=web 레이블이 있는 blog 파드
  replaced: 재시작 정책이 Never인 blog 파드
  sessions: redis:7 이미지를 사용하는 sessions 파드
  label: sessions 파드의 tier=cache 레이블
  journal: journal 파드 생성
  second: sessions 파드에서 nginx:1.27 이미지를 사용하는 web 컨테이너

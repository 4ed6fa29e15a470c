title: 디플로이먼트
summary: 여러 레플리카를 유지하고, 스케일링하고, 새 버전을 롤아웃하고, 잘못된 버전을 롤백합니다.
steps:
  create:
    title: 디플로이먼트 생성하기
    text: >-
      디플로이먼트는 레플리카라고 부르는 동일한 파드를 정해진 수만큼 유지합니다. `nginx:1.27` 레플리카가 2개인 `catalog`
      디플로이먼트를 생성하세요.
    hints: >-
      `kubectl create deployment`에 `--image`와 `--replicas`를 사용하세요.
    explanation: >-
      디플로이먼트에는 레플리카 수와 파드 템플릿이 저장되며, 모든 파드는 이 템플릿으로 생성됩니다. kubectl이
      템플릿에 `app=catalog` 레이블을 추가했습니다. 디플로이먼트는 이 레이블로 자신의 파드를 식별합니다.
  owned:
    title: 생성된 오브젝트 보기
    text: >-
      세 가지 타입을 한 번에 나열하세요. `deploy`는 디플로이먼트의, `rs`는 레플리카셋의 짧은 이름입니다.
    explanation: >-
      디플로이먼트가 레플리카셋을 생성했고, 레플리카셋이 파드를 생성했습니다. 각 이름은 소유자의 이름으로
      시작합니다. 레플리카셋은 템플릿의 한 버전에 해당하는 파드를 유지합니다. 디플로이먼트의 READY `2/2`는 두
      레플리카가 모두 준비되었다는 뜻입니다.
  scale:
    title: 디플로이먼트 스케일링하기
    text: 더 많은 트래픽을 처리하려면 의도한 레플리카 수를 변경합니다.
    explanation: >-
      파드가 2개인데 3개가 필요하므로 레플리카셋이 하나를 생성했습니다. 파드가 삭제되거나 노드에 장애가 생겨도
      똑같이 동작합니다. `kubectl get pods`를 실행해 AGE 열의 값을 비교해 보세요.
  update:
    title: 새 버전 롤아웃하기
    text: >-
      파드 템플릿의 이미지를 변경하세요. 인자는 `컨테이너=이미지` 형식입니다. kubectl은 이미지 이름을 따서 컨테이너
      이름을 `nginx`로 정했습니다.
    explanation: >-
      파드 템플릿을 변경하면 롤아웃이 시작됩니다. 기본 방식은 롤링 업데이트입니다. 레플리카가 3개인 이 디플로이먼트는 새
      파드가 준비된 뒤에야 기존 파드를 삭제합니다. 그동안에도 애플리케이션을 계속 사용할 수 있습니다.
  status:
    title: 롤아웃 기다리기
    text: >-
      `image updated`는 새 버전이 작동한다는 뜻이 아닙니다. `rollout status`는 모든 레플리카가 교체될 때까지
      기다립니다.
    explanation: >-
      마지막 줄은 `successfully rolled out`입니다. 롤아웃이 진행 중이었다면 그 위에 각 단계가 표시됩니다.
      디플로이먼트를 변경할 때마다 이 명령으로 확인하세요.
  replicasets:
    title: 레플리카셋 나열하기
    text: 레플리카셋을 다시 나열하세요.
    prediction:
      question: 레플리카셋은 몇 개일까요?
      choices:
        - text: 변경된 1개
          feedback: 파드 템플릿이 바뀌면 새 레플리카셋이 생기고 기존 것도 남습니다.
        - text: '2개'
        - text: 파드마다 하나씩 3개
          feedback: 레플리카셋 하나가 같은 버전의 파드를 모두 관리합니다.
    hints: >-
      `kubectl get`에 `rs` 타입을 지정하세요.
    explanation: >-
      레플리카셋은 이제 2개입니다. 롤아웃이 새 레플리카셋을 3으로 늘리고 기존 레플리카셋을 0으로 줄였습니다.
      디플로이먼트는 기존 레플리카셋을 되돌아갈 수 있는 리비전으로 보관합니다. 리비전 목록은 `kubectl rollout history
      deployment catalog`로 확인합니다. CHANGE-CAUSE 열은 리비전에 남긴 메모입니다.
  break:
    title: 잘못된 버전 롤아웃하기
    text: 일부러 실수해 봅니다. `catalog`의 이미지를 존재하지 않는 태그인 `nginx:9.99`로 바꾸세요.
    prediction:
      question: 어느 컴포넌트가 실수를 발견할까요?
      choices:
        - text: API 서버
          feedback: API 서버는 필드를 검증할 뿐 이미지 레지스트리에 접속하지 않습니다.
        - text: 스케줄러
          feedback: 스케줄러는 이미지의 존재를 확인하지 않고 노드를 선택합니다.
        - text: kubelet
    hints: >-
      `kubectl set image`에 `nginx=이미지`를 지정하세요.
    explanation: >-
      kubectl은 전과 같이 `image updated`를 출력합니다. API 서버는 이미지가 존재하는지 확인하지 않습니다. 문제는
      노드가 이미지를 가져올 때에야 드러납니다.
  stuck:
    title: 롤아웃 확인하기
    text: >-
      `catalog`의 파드를 나열하세요.
    prediction:
      question: 기존 파드 3개 중 몇 개가 실행 중일까요?
      choices:
        - text: '3개 모두'
        - text: '2개만'
          feedback: 레플리카가 3개이면 새 파드가 준비된 뒤에야 기존 파드가 중지됩니다.
        - text: 없다
          feedback: 롤링 업데이트는 파드를 한꺼번에가 아니라 차례로 교체합니다.
    hints: >-
      `kubectl get pods`를 사용하세요.
    explanation: >-
      새 파드 하나가 `ErrImagePull` 또는 `ImagePullBackOff` 상태입니다. 이 파드가 준비되지 않으므로 디플로이먼트는
      기존 파드를 삭제하지 않고, 3개 모두 `Running` 상태입니다. 쿠버네티스는 자동으로 롤백하지 않습니다.
  undo:
    title: 롤백하기
    text: 이전 리비전으로 되돌리세요.
    explanation: >-
      디플로이먼트가 `nginx:1.28` 템플릿을 복원하고 실패한 파드를 삭제했습니다. 복원된 리비전은 다음 번호를 받습니다.
      버전을
      바꾸지 않고 파드만 교체하려면 `kubectl rollout restart`를 사용합니다.
  revision:
    title: 더 오래된 리비전으로 롤백하기
    text: 한 번 더 `undo`를 실행하면 잘못된 이미지로 돌아갑니다. 리비전을 나열하고 첫 리비전을 번호로 선택하세요.
    explanation: >-
      디플로이먼트가 다시 `nginx:1.27`을 실행합니다. 직전 롤백에서 번호가 바뀌었으므로 목록에 리비전 2는 없었습니다.
      선택하기 전에 리비전의 이미지를 보려면 `kubectl rollout history`에 `--revision=번호`를 추가하세요.
  unavailable:
    title: 모든 레플리카 유지하기
    text: >-
      `maxUnavailable`은 롤아웃이 먼저 중단할 수 있는 레플리카 수입니다. `catalog` 디플로이먼트에서 이 값을 `25%`에서
      `0`으로 바꾸세요.
    hints: >-
      `kubectl edit deployment catalog`를 실행하세요. 필드는 `spec.strategy.rollingUpdate`에 있습니다.
    explanation: >-
      25%는 내림하므로 레플리카가 3개일 때는 이미 0이었습니다. 4개였다면 잘못된 이미지 때문에 3개만 준비 상태로 남았을
      것입니다. `maxSurge`는 롤아웃이 추가로 만들 수 있는 파드 수이며 올림합니다. 두 필드는 파드 템플릿에 속하지
      않으므로 바꿔도 롤아웃이 시작되지 않습니다.
  probe:
    title: 파드는 언제 준비될까요?
    text: >-
      롤아웃은 새 파드가 준비될 때까지 기다립니다. 준비 여부는 준비성 프로브라는 검사로 판단합니다. 새 `warmup` 파드의
      프로브를 읽고 파드를 조회하세요.
    explanation: >-
      파드는 `Running`이지만 READY는 `0/1`입니다. `readinessProbe`가 2초마다 컨테이너에서 `cat
      /tmp/ready`를 실행하는데 이 명령이 실패하기 때문입니다. 프로브는 `exec` 대신 TCP
      연결(`tcpSocket`)이나, 두 번째 프로브처럼 HTTP 요청(`httpGet: {path: /, port: 80}`)으로도
      검사할 수 있습니다.
  ready:
    title: 프로브 통과시키기
    text: 매니페스트를 바꾸지 않고 `warmup` 파드를 준비 상태로 만드세요. `touch 파일`은 빈 파일을 생성합니다.
    hints: >-
      `kubectl exec`로 프로브가 읽는 파일을 생성하세요.
    explanation: >-
      다음 프로브가 성공했습니다. `readinessProbe`가 실패하면 파드로 트래픽을 보내지 않을 뿐이지만, `livenessProbe`가
      실패하면 컨테이너가 재시작됩니다. `startupProbe`는 느린 애플리케이션이 시작될 때까지 두 프로브를 미룹니다. 세
      프로브의 필드는 같습니다.
  challenge:
    title: '직접 해 보기: 업데이트와 스케일링'
    text: >-
      `checkout` 디플로이먼트에는 `nginx:1.27` 레플리카가 하나 있습니다. `nginx:1.28` 레플리카 4개를 실행하도록
      변경하세요. 컨테이너 이름은 `nginx`가 아닙니다.
    explanation: >-
      레플리카 4개가 모두 새 버전을 실행합니다. 대체 파드는 템플릿으로 생성되므로 항상 파드가 아니라 디플로이먼트를
      변경하세요. 전용 명령이 없는 필드는 `kubectl edit deployment 이름`으로 편집합니다. 공식 문서는 kubernetes.io의
      "Deployments"입니다.
expectations:
  unavailable: catalog 디플로이먼트의 maxUnavailable 값 0
  created: nginx:1.27 레플리카가 2개인 catalog 디플로이먼트
  available: 모든 레플리카 준비(몇 초 걸립니다)
  scaled: 레플리카가 3개인 catalog 디플로이먼트
  updated: 파드 템플릿의 nginx:1.28 이미지
  broken: 파드 템플릿의 nginx:9.99 이미지
  failing: 새 파드(몇 초 걸립니다)
  four: 레플리카가 4개인 checkout 디플로이먼트
  probed: 준비된 warmup 파드
  original: 파드 템플릿의 nginx:1.27 이미지

title: 문제 해결 방법
summary: 증상에서 원인까지 장애를 추적하고, 한 번에 하나씩 변경하고, 해결되었는지 확인합니다.
steps:
  symptom:
    title: 문제 재현하기
    text: >-
      `cinema` 네임스페이스의 `tickets` 서비스가 작동하지 않는다는 신고가 들어왔습니다. 먼저 장애를 직접 확인합니다.
      클라이언트 파드 `kiosk`가 시작될 때까지 몇 초 기다린 뒤 요청을 보내세요.
    explanation: >-
      이제 문제가 해결되었는지 알려 줄 테스트가 생겼습니다. 오류도 단서입니다. IP 주소가 들어 있으므로 DNS는
      작동합니다. 이후의 방법은 항상 같습니다. 전체를 파악하고, 단서를 읽고, 하나만 변경하고, 다시 테스트합니다.
  overview:
    title: 전체 파악하기
    text: 전체에서 세부로 좁혀 갑니다. 노드를 확인한 다음 `cinema` 네임스페이스의 파드를 확인하세요.
    hints: >-
      `kubectl get`을 두 번 사용하세요.
    explanation: >-
      노드는 `Ready`이지만 `tickets` 파드는 준비되지 않았습니다. STATUS를 보면 어디를 조사할지 알 수 있습니다.
      `Pending`, `ErrImagePull`, `ImagePullBackOff`, `CreateContainerConfigError`는 컨테이너가 아직 실행되지 않은 것이므로
      이벤트를 읽으세요. `Error`나 `CrashLoopBackOff`는 시작 후 종료된 것이므로 로그를 읽으세요.
  events:
    title: 이벤트 읽기
    text: 컨테이너가 시작된 적이 없으므로 로그도 없습니다. 파드의 이벤트에서 실패 항목을 찾으세요.
    hints: >-
      `app=tickets` 레이블이 있는 파드의 상세 정보를 보세요.
    explanation: >-
      kubelet이 `busybox:1.366` 이미지를 찾지 못해(`not found`) 가져오지 못했습니다. 비밀번호가 없거나 레지스트리(이미지
      저장 서버)에 연결할 수 없을 때도 STATUS가 같으므로 메시지를 끝까지 읽으세요. 여기서는 태그가 `1.36`의 오타입니다.
      네임스페이스 전체의 경고는 `kubectl events -n cinema --types=Warning`으로 나열합니다.
  image:
    title: 이미지 수정하기
    text: >-
      `app` 컨테이너의 이미지를 `busybox:1.36`으로 바꾸세요. 파드의 변경은 파드가 교체되면 사라지므로 디플로이먼트를
      수정해야 합니다.
    hints: >-
      `tickets` 디플로이먼트에 `kubectl set image`를 `-n cinema`와 함께 사용하세요.
    explanation: >-
      디플로이먼트가 올바른 이미지로 새 파드를 생성했습니다. 장애 하나가 다른 장애를 가리는 경우가 많으므로, 명령이
      성공했다고 해서 해결된 것은 아닙니다.
  verify:
    title: 효과 확인하기
    text: 변경한 뒤에는 항상 다시 확인합니다. 파드의 상태를 확인하세요.
    hints: >-
      `cinema`의 파드를 나열하세요.
    explanation: >-
      증상이 바뀌었으니 진전이 있습니다. STATUS는 `Error` 또는 `CrashLoopBackOff`이고 RESTARTS가 늘어납니다.
      컨테이너가 시작 후 종료되고, kubelet은 매번 두 배로 늘어나는 지연(백오프) 뒤에 재시작합니다.
  logs:
    title: 로그 읽기
    text: 쿠버네티스는 컨테이너가 종료되었다는 것만 압니다. 종료된 이유를 애플리케이션에서 알아내세요.
    hints: >-
      `kubectl logs`에는 파드 이름 대신 `deploy/tickets`를 쓸 수 있습니다.
    explanation: >-
      마지막 줄에 원인이 있습니다. `SEATS` 변수가 설정되지 않았습니다. 컨테이너가 막 재시작되어 로그에 아직 오류가
      없다면 `--previous`를 추가해 실패한 실행의 로그를 읽으세요. 줄여서 `-p`라고 씁니다.
  env:
    title: 설정 수정하기
    text: 빠진 변수를 설정하세요. `kubectl set env`는 `이름=값`으로 변수를 추가하고 `이름-`으로 제거합니다.
    explanation: >-
      이제 파드가 `Running` 상태이고 준비되었습니다. 하지만 신고된 것은 서비스의 문제이므로 첫 번째 테스트가
      성공해야 작업이 끝납니다.
  retest:
    title: 테스트 반복하기
    text: 첫 단계의 요청을 다시 보내세요.
    prediction:
      question: 이제 파드가 실행 중입니다. 요청이 성공할까요?
      choices:
        - text: 반드시 성공한다
          feedback: 파드가 실행 중이어도 서비스가 그 파드를 선택한다는 보장은 없습니다.
        - text: 그렇지 않을 수 있다
    hints: ↑ 키로 명령 기록에서 `wget` 명령을 찾으세요.
    explanation: 연결이 여전히 거부됩니다. 파드는 정상이고 DNS도 작동하므로 장애는 그 사이인 서비스에 있습니다.
  endpoints:
    title: 서비스와 파드 비교하기
    text: >-
      파드의 레이블을 확인한 다음 서비스의 셀렉터와 엔드포인트를 확인하세요. grep에 `-E`를 쓰면 `|`로 여러 단어를 찾을
      수 있습니다.
    explanation: >-
      서비스에 엔드포인트가 없습니다. 셀렉터는 `app=ticket`인데 파드의 레이블은 `app=tickets`입니다. 엔드포인트가
      있었다면 다음으로 서비스의 대상 포트와 애플리케이션의 포트를 비교합니다. 요청이 HTTP 502를 반환하면 프록시가 그
      뒤의 서비스에 연결하지 못한 것이므로, 경로에 있는 모든 서비스를 확인하세요.
  selector:
    title: 서비스 수정하고 확인하기
    text: 셀렉터를 바로잡고 테스트를 반복하세요.
    explanation: >-
      애플리케이션이 응답합니다. 장애는 세 가지였고 각각 이벤트, 로그, 엔드포인트에서 찾았습니다. 한 번도 추측할 필요가
      없었습니다. `targetPort` 같은 서비스의 다른 필드는 `kubectl edit svc 이름`으로 변경합니다.
  challenge:
    title: '직접 해 보기: 애플리케이션 고치기'
    text: >-
      `cinema` 네임스페이스의 `posters` 서비스는 80번 포트에서 nginx 기본 페이지를 제공해야 하지만 작동하지
      않습니다. 장애 두 가지를 찾아 고치세요. 막히면 증상에서 원인까지 추적하는 `cka-lab why`를 실행하세요. 시험에는 이
      도구가 없습니다.
    explanation: >-
      `kubectl exec kiosk -n cinema -- wget -qO- http://posters`로 확인하세요. 이 방법은 노드와 컨트롤 플레인에도
      적용됩니다. 문제를 재현하고, 전체를 파악하고, 단서를 읽고, 하나만 변경하고, 다시 테스트하세요. 공식 문서는
      kubernetes.io의 "Debug Pods"입니다.
expectations:
  image: busybox:1.36 이미지를 사용하는 tickets 디플로이먼트
  started: 새 파드(몇 초 걸립니다)
  seats: SEATS 변수가 있는 tickets 디플로이먼트
  ready: 준비된 파드(몇 초 걸립니다)
  nginx: cinema 네임스페이스의 준비된 nginx 파드
  reachable: 80번 포트로 nginx에 연결되는 posters 서비스

title: 요청 따라가기
summary: 컴포넌트가 디플로이먼트를 컨테이너로 만드는 과정과 kubelet이 필요한 명령을 살펴봅니다.
steps:
  watch:
    title: 파드의 시작 지켜보기
    text: >-
      워치(`-w`)는 열린 채로 유지되는 요청으로, API 서버가 변경이 생길 때마다 보내 줍니다. 디플로이먼트를 생성하고
      파드를 워치하세요. `timeout`은 15초 뒤에 워치를 끝냅니다.
    explanation: >-
      첫 행은 현재 상태이고 그 뒤의 행은 각각 변경 하나입니다. 표에 없는 필드가 바뀌면 같은 행이 반복됩니다. 컴포넌트도
      워치로 변경을 보고, 맡은 일을 한 뒤 결과를 다시 기록합니다.
  events:
    title: 컴포넌트 확인하기
    text: 컴포넌트는 자신이 한 일을 이벤트에 기록합니다. 이벤트를 보고한 컴포넌트와 함께 나열하세요.
    explanation: >-
      목록은 시간순이 아니라 오브젝트순입니다. 먼저 맨 아래의 두 컨트롤러가 레플리카셋과 파드를 생성하고, 스케줄러가
      노드를 고르고, 그 노드의 kubelet이 컨테이너를 시작했습니다. 서로를 호출한 것이 아니라 각자 API 서버의 변경에
      반응했습니다.
  filter:
    title: 스케줄러의 필터링
    text: >-
      스케줄러는 두 단계로 노드를 고릅니다. 먼저 파드를 실행할 수 없는 노드를 걸러 냅니다. CPU 64개를 요청하는 파드인
      `tutorial/giant.yaml`을 적용하고 이벤트를 읽으세요.
    hints: >-
      `kubectl apply -f` 다음에 `kubectl describe pod giant`를 사용하세요.
    explanation: >-
      메시지는 필터마다 제외한 노드 수를 보여 줍니다. 하나는 컨트롤 플레인 테인트가 있고 둘은 CPU가 부족합니다. 남은
      노드가 없어 파드는 `Pending`에 머뭅니다.
  score:
    title: 스케줄러의 점수 계산
    text: >-
      두 번째 단계에서 스케줄러는 노드에 점수를 매깁니다. `tutorial/picky.yaml`의 파드는 controlplane을 가중치 100으로,
      node01을 50으로 선호합니다. 적용하세요.
    prediction:
      question: 파드는 어디에서 실행될까요?
      choices:
        - text: controlplane
          feedback: 선호 조건은 필터링된 노드를 되살리지 못합니다.
        - text: node01
        - text: 실행되지 않는다
          feedback: 충족할 수 없는 선호 조건은 파드를 막지 않습니다.
    hints: >-
      `kubectl apply -f`를 사용하세요.
    explanation: >-
      controlplane은 점수 계산 전에 테인트 때문에 제외되었고, 나머지 중 node01의 점수가 더 높았습니다. 남은 리소스와
      레플리카 분산도 점수에 반영됩니다.
  logs:
    title: 로그 읽기
    text: >-
      `picky` 파드의 로그를 출력하세요.
    hints: >-
      `kubectl logs`를 사용하세요.
    explanation: >-
      로그는 etcd가 아니라 노드의 파일에 있습니다. 그래서 API 서버가 node01의 kubelet을 10250 포트로 호출하고 그 응답을
      전달했습니다. `kubectl exec`도 같은 경로를 거칩니다.
  repair:
    title: kubelet 고치기
    text: >-
      node02의 kubelet이 이제 시작하자마자 종료됩니다. 저널에서 오류를 읽으세요. 그다음 그 노드의
      `/var/lib/kubelet/config.yaml`에서 설정을 바로잡고 kubelet을 재시작하세요.
    hints: >-
      node02에서 `sudo journalctl -u kubelet -n 3 --no-pager`를 실행하고, 오류의 경로를 `ls /var/run/containerd`와
      비교하세요. `sudo vim`으로 파일을 편집한 뒤 `sudo systemctl restart kubelet`을 실행하세요.
    explanation: >-
      kubelet은 이 파일을 시작할 때만 읽으므로 바꾼 뒤에는 항상 재시작하세요. 저널의 마지막 오류에 사용할 수 없는 값이
      나옵니다. 그 값이 경로라면 디렉터리를 나열해 올바른 이름을 찾거나, 정상인 노드의 파일과 비교하세요. node02에
      로그인해 있다면 이제 `exit`를 실행하세요.
  stop:
    title: kubelet 중지하기
    text: >-
      `picky`가 실행 중인 node01의 kubelet을 중지하세요. `disable`은 부팅 시 서비스가 시작되지 않게 하고, `--now`는 지금
      바로 중지합니다.
    explanation: >-
      컨테이너는 계속 실행됩니다. 반대 명령은 `systemctl enable --now`입니다. 다음 두 단계에서 어떤 kubectl 명령이 kubelet에
      의존하는지 확인합니다.
  get:
    title: 파드 조회하기
    text: >-
      `picky` 파드를 조회하세요.
    prediction:
      question: kubectl은 무엇을 표시할까요?
      choices:
        - text: Running
        - text: Unknown
          feedback: 컨테이너의 상태는 kubelet만 갱신합니다.
        - text: 오류
          feedback: API 서버는 노드를 호출하지 않고 응답합니다.
    hints: >-
      `kubectl get pod`를 사용하세요.
    explanation: >-
      `kubectl get`은 etcd에 저장된 내용만 읽습니다. 이 상태는 kubelet의 마지막 보고이므로 그 뒤에 컨테이너가 죽었더라도
      똑같이 표시됩니다.
  refused:
    title: 로그 다시 읽기
    text: >-
      `picky`의 로그를 다시 출력하세요.
    prediction:
      question: kubectl은 무엇을 출력할까요?
      choices:
        - text: 전과 같은 줄
          feedback: API 서버는 로그의 사본을 보관하지 않습니다.
        - text: 오류
    hints: >-
      `kubectl logs`를 사용하세요.
    explanation: >-
      이 오류는 API 서버가 보낸 것으로, node01의 주소와 `10250` 포트가 적혀 있습니다. `get`은 되는데 `logs`와 `exec`가
      실패하면 kubelet과 그 연결을 확인하세요.
  challenge:
    title: '직접 해 보기: 로그 되찾기'
    text: >-
      `picky` 파드에 `kubectl logs`가 다시 동작하게 하세요. 노드를 재부팅한 뒤에도 동작해야 합니다. 그다음 로그를 출력하세요.
    explanation: >-
      kubelet과 API 서버는 서로를 호출합니다. kubelet은 파드를 워치하고 상태를 보고하려고 API 서버를 호출하고, API
      서버는 `logs`, `exec`, `port-forward`를 위해 kubelet을 호출합니다. 한쪽만 실패할 수도 있습니다. 공식 문서는
      kubernetes.io의 "Communication between Nodes and the Control Plane"입니다.
expectations:
  created: echo 디플로이먼트
  applied: picky 파드
  running: picky 파드가 실행 중임(몇 초 걸립니다)
  stopped: node01의 kubelet이 중지됨
  started: node01의 kubelet이 실행 중임
  enabled: node01의 kubelet이 부팅 시 시작됨
  repaired: node02의 kubelet이 실행 중

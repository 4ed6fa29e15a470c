title: 패킷 따라가기
summary: 파드의 요청이 노드의 브리지와 터널, 클러스터 IP의 규칙을 거치는 경로를 따라갑니다.
steps:
  pods:
    title: 파드 찾기
    text: >-
      이 클러스터에는 클라이언트 파드 `near`와 서버 파드 `neighbor`, `far`가 있습니다. 파드를 주소, 노드와 함께
      나열하세요.
    hints: >-
      `kubectl get pods`에 `-o wide`를 붙이세요.
    explanation: >-
      노드마다 파드 주소 범위가 따로 있습니다. node01은 10.244.1.x, node02는 10.244.2.x입니다. 따라서 파드 주소로 노드를
      알 수 있습니다.
  pause:
    title: pause 컨테이너
    text: >-
      파드의 모든 컨테이너는 IP 주소 하나를 공유하며, 이 주소는 별도의 pause 컨테이너가 유지합니다. `ps -ef`는 호스트의
      프로세스를 나열합니다. node01의 pause 컨테이너를 찾으세요.
    explanation: >-
      시스템 파드를 포함해 node01의 파드마다 `/pause`가 하나씩 있습니다. 이 프로세스는 대기만 하면서 파드의 네트워크
      네임스페이스(인터페이스, 주소, 포트)를 유지합니다. 다른 컨테이너는 여기에 합류하므로 `localhost`를 공유하고,
      재시작해도 주소가 그대로입니다. kube-proxy와 Flannel의 파드는 예외로, 노드의 네트워크를 사용합니다.
  inside:
    title: 파드의 인터페이스
    text: >-
      `ip addr`는 네트워크 인터페이스와 주소를 보여 줍니다. `near`에서 실행하세요.
    explanation: >-
      `eth0`에 파드의 주소가 있습니다. 이것은 가상 케이블인 veth 쌍의 한쪽 끝입니다. `@if` 뒤의 숫자는 노드에 있는
      반대쪽 끝의 인덱스입니다.
  veth:
    title: 반대쪽 끝
    text: >-
      `ip link`는 호스트의 인터페이스를 인덱스와 함께 나열합니다. node01의 veth 인터페이스를 찾으세요.
    explanation: >-
      각 항목은 파드(시스템 파드 2개 포함)로 가는 케이블입니다. 앞 단계의 인덱스로 시작하는 항목이 `near` 파드의
      것입니다. `master cni0`은 가상 스위치인 `cni0` 브리지에 연결되었다는 뜻입니다. 네트워크 플러그인인 Flannel이 새
      파드마다 이를 설정합니다.
  bridge:
    title: 같은 노드의 파드
    text: >-
      이 클러스터에서 `neighbor`와 `far`라는 이름은 5678 포트에서 수신하는 각 파드의 주소로 바로 조회됩니다. `near`에서
      `neighbor`로 요청을 보내세요.
    explanation: >-
      클라이언트는 먼저 별도의 DNS 질의로 이름을 조회했습니다. 두 파드가 같은 브리지에 연결되어 있어 요청 자체는
      node01을 벗어나지 않았습니다.
  route:
    title: 노드의 라우트
    text: >-
      다른 노드의 파드로 가는 패킷에는 라우트가 필요합니다. `ip route`는 라우트를 나열하며, `dev` 뒤가
      인터페이스입니다.
    prediction:
      question: node02의 파드로 가는 라우트에 적힌 인터페이스는 무엇일까요?
      choices:
        - text: cni0
          feedback: 브리지는 자기 노드의 파드만 연결합니다.
        - text: eth0
          feedback: 호스트 사이의 네트워크에는 파드 주소의 라우트가 없어 패킷을 감싼 뒤에 eth0으로 보냅니다.
        - text: 다른 인터페이스
    explanation: >-
      Flannel은 다른 노드의 범위마다 라우트를 추가했습니다. node02의 범위인 `10.244.2.0/24`는 `flannel.1`로 가고, 자기
      노드의 범위는 브리지로 갑니다.
  tunnel:
    title: 다른 노드의 파드
    text: >-
      `near`에서 `far`의 5678 포트로 요청을 보내세요.
    hints: >-
      `neighbor`로 보낸 요청을 `far`로 바꿔 다시 보내세요.
    explanation: >-
      `flannel.1`은 VXLAN 터널입니다. 패킷을 UDP 패킷으로 감싸 상대 노드의 8472 포트로 보내면 그 노드가 풀어냅니다.
      방화벽이 이 포트를 막으면 같은 노드의 파드에만 연결됩니다.
  service:
    title: 서비스 거치기
    text: >-
      `web` 서비스는 클러스터 IP가 10.96.0.90, 포트가 80이고 `far`를 선택합니다. `near`에서 `web`으로 요청을 보내세요.
    hints: 같은 명령에 `web`이라는 이름을 쓰세요. 80 포트는 기본값입니다.
    explanation: >-
      클라이언트의 노드에 구간이 하나 늘었습니다. 규칙에 따라 클러스터 IP가 `far`의 주소로 바뀌었고, 그 뒤로는 전과
      같은 경로를 거쳤습니다.
  rule:
    title: 주소 뒤의 규칙
    text: >-
      kube-proxy는 서비스의 규칙을 각 노드의 커널에 기록하고, `iptables-save`는 이를 출력합니다. `grep -v`는 여기서
      필요 없는 줄을 뺍니다.
    explanation: >-
      클러스터 IP와 TCP 80 포트에 일치하는 `KUBE-SERVICES` 규칙부터 읽으세요. 이 규칙은 엔드포인트를 고르는 `KUBE-SVC`
      규칙으로 이동(`-j`)합니다. 이어서 `KUBE-SEP` 규칙의 `DNAT`가 목적지를 파드로 바꿉니다. 이 일은 커널이 하므로
      패킷은 kube-proxy를 지나지 않습니다.
  ping:
    title: 서비스에 ping 보내기
    text: >-
      `ping -c 1 -W 2 이름`은 ICMP 패킷 하나를 보내고 응답을 2초 기다립니다. `near`에서 `web`으로 ping을 보내세요.
    prediction:
      question: 누가 응답할까요?
      choices:
        - text: far 파드
          feedback: 규칙은 80 포트로 가는 TCP 패킷만 바꿉니다.
        - text: kube-proxy
          feedback: kube-proxy는 규칙을 기록할 뿐 패킷을 받지 않습니다.
        - text: 응답이 없다
    hints: >-
      `kubectl exec near --` 뒤에 명령을 쓰세요.
    explanation: >-
      클러스터 IP를 가진 인터페이스는 없습니다. 이 주소는 TCP 80 포트의 규칙에만 있고 ping은 어느 규칙에도 맞지
      않습니다. 서비스는 항상 그 포트로 테스트하세요.
  challenge:
    title: '직접 해 보기: 가는 길과 오는 길'
    text: >-
      `near` 파드에서 `web` 서비스로 가는 요청을 추적해 홈 디렉터리의 `hops.txt`에 두 줄을 저장하세요. 하나는 클라이언트의
      노드에서 목적지를 파드로 바꾸는 규칙이고, 다른 하나는 그 파드의 노드에서 `near`로 돌아가는 라우트입니다. `>>`는 파일에
      내용을 덧붙입니다.
    explanation: >-
      node02는 node01의 파드로 가는 패킷을 같은 터널로 보냅니다. 연결이 실패하면 이름, 클러스터 IP, 다른 노드의 파드,
      같은 노드의 파드 순서로 테스트하세요. 공식 문서는 kubernetes.io의 "Virtual IPs and Service Proxies"입니다.
expectations:
  rule: web의 목적지를 바꾸는 규칙이 있는 `~/hops.txt`
  route: near로 돌아가는 라우트가 있는 `~/hops.txt`
  only: 다른 규칙이나 라우트가 없는 `~/hops.txt`

title: 네트워크폴리시
summary: 파드를 격리하고 레이블, 네임스페이스, 포트로 필요한 연결만 허용합니다.
steps:
  open:
    title: 모든 연결이 허용됨
    text: >-
      `bazaar` 네임스페이스에는 `api`, `db` 서비스와 `web`, `guest` 클라이언트 파드가 있습니다. `guest`에서 `api`에
      연결하세요. `-T 2`는 초 단위 제한 시간입니다.
    explanation: >-
      기본적으로 모든 파드는 다른 네임스페이스를 포함해 모든 파드에 연결할 수 있습니다. 네트워크폴리시(줄여서
      `netpol`)는 이를 제한하며, 파드를 레이블로 선택합니다. 이 튜토리얼의 각 파드에는 `app=web`처럼 자기 이름이 값인
      `app` 레이블이 있습니다.
  deny:
    title: 파드 격리하기
    text: >-
      인그레스는 파드로 들어오는 연결, 이그레스는 파드에서 나가는 연결입니다. 인그레스 정책을 읽고 적용한 뒤 `web`
      파드에서 `api`에 연결하세요.
    prediction:
      question: 연결은 어떻게 될까요?
      choices:
        - text: 거부된다
          feedback: 거부도 응답인데, 정책은 아무 응답도 보내지 않습니다.
        - text: 시간이 초과된다
        - text: 성공한다
          feedback: 정책은 같은 네임스페이스의 파드로부터도 `api`를 격리합니다.
    explanation: >-
      `podSelector`는 정책을 적용할 파드를 선택하며, `{}`는 그 네임스페이스의 모든 파드입니다. `policyTypes`는 격리할
      방향입니다. 격리된 파드는 규칙이 허용하는 연결만 받는데 이 정책에는 규칙이 없으므로 네트워크 플러그인이 패킷을
      버립니다. `Connection refused`라면 포트가 틀렸거나 엔드포인트가 없는 경우입니다.
  allow:
    title: 클라이언트 하나 허용하기
    text: 두 번째 정책은 `web`에서 `api`로의 연결을 허용하려는 것입니다.
    explanation: >-
      `matchLabels`는 파드에 있어야 하는 레이블입니다. `ingress`의 각 항목이 규칙입니다. 연결은 규칙의 `from`과
      `ports`(기본값 TCP)에 모두 맞아야 합니다. `from`이 없으면 모든 출발지를, `ports`가 없으면 모든 포트를 허용합니다.
      정책은 허용만 추가하므로 순서는 상관없습니다.
  service:
    title: 여전히 시간 초과
    text: >-
      `web`은 80번 포트를 쓰는데도 여전히 연결하지 못합니다. `api` 서비스가 연결을 파드의 어느 포트로 전달하는지
      알아보세요.
    hints: 서비스의 상세 정보에서 `TargetPort`를 찾으세요.
    explanation: >-
      서비스는 80번 포트를 8080번 포트로 전달합니다. 정책은 파드에 적용되고 서비스는 알지 못하므로, 파드가 수신하는
      포트를 지정해야 합니다.
  port:
    title: 포트 고치기
    text: >-
      `tutorial/api-web.yaml`의 포트를 고쳐 정책을 적용하고, `web` 파드에서 다시 연결하세요.
    hints: >-
      `tutorial/api-web.yaml`을 편집해 적용하거나 `kubectl edit netpol api-web -n bazaar`를 사용하세요.
    explanation: >-
      `web`은 연결되고 `guest`는 여전히 시간이 초과됩니다. 항상 양쪽을 모두 테스트하세요. `web`도 격리되어 있지만
      응답에는 별도의 규칙이 필요 없습니다. 허용된 연결의 응답은 항상 허용됩니다.
  namespace:
    title: 다른 네임스페이스 허용하기
    text: >-
      `audit` 네임스페이스에는 `scanner`와 `intern` 파드가 있습니다. 다음 정책은 `scanner`만 허용하려는 것입니다.
    explanation: >-
      `podSelector`만 쓰면 정책이 있는 네임스페이스의 파드를 선택합니다. `namespaceSelector`는 레이블로 네임스페이스를
      선택하며, 모든 네임스페이스에는 자기 이름이 값인 `kubernetes.io/metadata.name` 레이블이 있습니다. 세 번째 방식인
      `ipBlock`은 IP 주소 범위를 선택합니다.
  leak:
    title: 허용하면 안 되는 클라이언트 테스트하기
    text: >-
      `audit`의 `intern` 파드에서 `http://api.bazaar`에 연결하세요.
    prediction:
      question: 연결은 어떻게 될까요?
      choices:
        - text: 시간 초과
          feedback: 두 셀렉터 중 하나만 만족해도 허용됩니다.
        - text: 연결된다
    hints: >-
      `kubectl exec -n audit intern`에 같은 `wget` 플래그를 사용하세요.
    explanation: >-
      `intern`도 연결됩니다. `from`에서 대시는 각각 별개의 출발지이므로, 이 정책은 `audit`의 모든 파드와 `bazaar`의
      `scanner` 파드를 허용합니다. 두 셀렉터를 모두 만족하게 하려면 한 항목에 넣어야 합니다.
  both:
    title: 두 셀렉터 모두 요구하기
    text: >-
      `audit`의 `scanner` 파드만 허용하도록 `api-audit` 정책을 고치세요. 파일은
      `tutorial/api-audit.yaml`입니다.
    hints: >-
      `tutorial/api-audit.yaml`에서 `podSelector` 앞의 대시를 공백으로 바꾸고 적용하세요.
    explanation: >-
      이제 `scanner`는 연결되고 `intern`은 연결되지 않습니다. `kubectl describe netpol -n bazaar`로 정책이 어떻게
      해석되었는지 확인할 수 있습니다. `From:` 하나가 출발지 하나입니다.
  egress:
    title: 이그레스 제한하기
    text: >-
      이그레스 규칙에는 `from` 대신 `to`를 씁니다. `web`이 `api`에만 연결하게 하는 `tutorial/web-out.yaml`을 읽고 적용한
      다음 그 연결을 테스트하세요.
    prediction:
      question: 요청은 어떻게 될까요?
      choices:
        - text: 성공한다
          feedback: >-
            `web`은 `api`에 연결하기 전에 다른 연결이 필요합니다.
        - text: api에서 폐기된다
          feedback: 요청은 거기까지 가지도 못합니다.
        - text: 이름 조회에 실패한다
    hints: >-
      `kubectl apply -f`를 실행하고 `web`에서 `http://api`로 다시 요청하세요.
    explanation: >-
      `bad address`는 이름 조회에 실패했다는 뜻입니다. `web`이 이름을 조회하려면 클러스터의 DNS 서버에 연결해야 하는데
      정책이 이것도 차단하기 때문입니다. 거의 모든 이그레스 정책에는 DNS 규칙이 필요합니다. DNS는 UDP와 TCP의 53번
      포트를 사용합니다.
  dns:
    title: DNS 허용하기
    text: >-
      `web-out`에 모든 목적지의 53번 포트를 `protocol: UDP`와 `protocol: TCP`로 허용하는 두 번째
      규칙을 추가하고 다시 테스트하세요. 파일은 `tutorial/web-out.yaml`입니다.
    hints: >-
      `egress`에 `to`가 없는 항목을 추가하세요: `- ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]`
    explanation: >-
      요청이 다시 성공합니다. 두 파드가 모두 격리되어 있으면 연결에는 허용이 두 개 필요합니다. 클라이언트의 이그레스
      규칙과 서버의 인그레스 규칙입니다.
  challenge:
    title: '직접 해 보기: 데이터베이스 보호하기'
    text: >-
      `bazaar`에 `db-api` 네트워크폴리시를 생성하세요. 이 네임스페이스의 `api` 파드만, `db` 서비스가 전달하는 TCP
      포트로만 `db` 파드에 연결할 수 있어야 합니다. 이그레스는 제한하지 마세요. 예제에서 시작하세요. 문서나
      kubernetes.io에서 `network policies` 검색어로 찾을 수 있습니다.
    hints: >-
      kubernetes.io에서는 "The NetworkPolicy resource" 절입니다. 예제를 새 파일에 붙여 넣고, 다른 출발지와 `egress`
      규칙, `Egress` 타입을 지우세요.
    explanation: >-
      정책마다 네 가지를 정하세요. 선택할 파드, 방향, 연결 상대, 파드의 포트입니다. kubectl로는 네트워크폴리시
      매니페스트를 만들 수 없으므로 시험에서는 kubernetes.io의 "Network Policies" 페이지에서 예제를 복사하세요.
expectations:
  deny: bazaar의 deny 네트워크폴리시
  allow: bazaar의 api-web 네트워크폴리시
  port: api-web이 8080번 포트 허용
  audit: bazaar의 api-audit 네트워크폴리시
  both: api-audit에 두 셀렉터를 모두 가진 출발지 하나
  egress: bazaar의 web-out 네트워크폴리시
  dns: web-out이 UDP와 TCP의 53번 포트 허용
  selected: db 파드에 적용되는 db-api 네트워크폴리시
  source: bazaar의 api 파드만 출발지로 허용
  target: db 파드가 수신하는 TCP 포트만 허용
  direction: 정책이 인그레스만 제한

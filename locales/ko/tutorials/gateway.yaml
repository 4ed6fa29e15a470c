title: 게이트웨이 API
summary: 게이트웨이를 생성해 HTTPRoute를 연결하고, 트래픽을 분할하고, 잘못된 라우트의 상태를 읽습니다.
steps:
  gateway:
    title: 게이트웨이 생성하기
    text: >-
      게이트웨이 API는 인그레스의 후속 API로, 이 임시 클러스터에 설치된 애드온입니다. 게이트웨이클래스는 설치된
      컨트롤러를 가리키고, 게이트웨이는 포트를 엽니다. 이 종류들은 kubectl로 만들 수 없으므로 매니페스트를 작성합니다.
    explanation: >-
      `gatewayClassName`으로 선택된 컨트롤러가 이 게이트웨이의 프록시를 시작했습니다. `listeners`의 각 항목(리스너)에는
      이름, 프로토콜, 포트가 있습니다. 선택 필드인 `hostname`을 지정하면 리스너는 그 호스트의 요청만 받습니다.
      애플리케이션별 라우팅 규칙은 세 번째 종류인 HTTPRoute에 작성합니다.
  address:
    title: 주소 찾기
    text: 여기서는 게이트웨이마다 주소가 따로 있습니다. `public`의 주소를 찾으세요.
    hints: >-
      `kubectl get gateway`를 사용하세요.
    explanation: >-
      주소는 `172.30.1.200`이며 `.status.addresses[0].value`에 저장됩니다. `PROGRAMMED`는 프록시 설정이 끝났다는
      뜻입니다. 아직 라우트가 없으므로 모든 요청에 404 오류가 반환됩니다.
  route:
    title: HTTPRoute 연결하기
    text: 이 라우트는 `app.example`의 요청을 두 서비스로 보냅니다.
    explanation: >-
      `parentRefs`는 게이트웨이를, `hostnames`는 호스트를 지정합니다. 각 규칙에서 `matches`는 요청을 선택하고
      `backendRefs`는 서비스와 포트를 지정합니다. 주요 경로 타입은 `PathPrefix`와 `Exact`이고 `headers`로 헤더도 검사할
      수 있습니다. `matches`가 없는 규칙은 모든 요청에 맞지만 가장 구체적인 규칙이 우선합니다.
  request:
    title: 라우트 테스트하기
    text: >-
      `green` 서비스에 도달하는 경로로, `app.example` 호스트에 대한 요청을 `172.30.1.200`에 보내세요.
    hints: >-
      `curl -H 'Host: app.example'`에 첫 번째 규칙의 경로를 사용하세요.
    explanation: >-
      `/beta`와 그 하위 경로는 `green`으로, 나머지 경로는 모두 `blue`로 갑니다. HTTPRoute는 게이트웨이의 프록시가
      적용합니다. 그다음 요청은 노드의 IP 라우트를 따라 파드로 갑니다.
  orphan:
    title: 동작하지 않는 라우트
    text: >-
      동료가 `news` HTTPRoute를 생성했는데 요청에 404 오류가 반환됩니다. 컨트롤러는 문제를 라우트의 상태에 기록합니다.
      상세 정보를 확인하세요.
    hints: >-
      `kubectl describe httproute`를 사용하세요.
    explanation: >-
      상태가 아예 없으므로 어떤 컨트롤러도 이 라우트를 처리하지 않았습니다. `Parent Refs`를 보면 게이트웨이 이름에
      오타가 있습니다. API 서버는 참조를 검사하지 않습니다.
  attach:
    title: 부모 참조 고치기
    text: >-
      `news`를 `public` 게이트웨이에 연결하고 라우트의 상세 정보를 다시 확인하세요.
    hints: >-
      `kubectl edit httproute news`로 `parentRefs`의 이름을 고치세요.
    explanation: >-
      이제 상태에 컨디션이 두 개 있습니다. `Accepted`가 `True`이므로 라우트가 연결되었습니다. `ResolvedRefs`는
      `False`이고 이유는 `BackendNotFound`입니다. 애드온의 종류를 편집하지 않고 패치하려면 `--type=merge`를 추가하세요.
      이 패치는 리스트를 통째로 교체합니다.
  backend:
    title: 백엔드 고치기
    text: >-
      `news`가 사용해야 할 서비스를 찾아 라우트를 고치세요. 그런 다음 `news.example` 호스트로 요청을 보내세요.
    hints: >-
      `backendRefs`를 `kubectl get services`의 결과와 비교하세요.
    explanation: >-
      이제 두 라우트가 게이트웨이 하나를 함께 씁니다. 기본적으로 리스너는 게이트웨이와 같은 네임스페이스의 라우트만
      받습니다. 다른 네임스페이스라면 리스너에 `allowedRoutes`를 설정하고 라우트의 `parentRefs`에 `namespace`를
      추가하세요.
  weights:
    title: 트래픽 분할하기
    text: >-
      규칙에는 `weight`(가중치)를 가진 `backendRefs`를 여러 개 둘 수 있습니다. 요청의 80%는 `blue`로,
      20%는 `green`으로 가도록 `app` 라우트의 마지막 규칙을 변경하세요. 파일은
      `tutorial/app-route.yaml`입니다.
    hints: >-
      `tutorial/app-route.yaml`에서 `blue`에 `weight: 80`을, 그 아래에 `weight: 20`인 `green` 항목을 추가하고
      적용하세요.
    explanation: >-
      `/`에 여러 번 요청하면 다섯 번에 한 번쯤 `green`에 도달합니다. 가중치는 상대적이므로 4와 1도 효과가 같습니다.
      이렇게 일부 사용자에게만 새 버전을 시험하는 것을 카나리 릴리스라고 합니다.
  secret:
    title: 인증서 저장하기
    text: 홈 디렉터리에 `app.example`의 `tls.crt`와 `tls.key`가 있습니다. `app-tls`라는 TLS 시크릿에 저장하세요.
    hints: >-
      `kubectl create secret tls`에 `--cert`와 `--key`를 사용하세요.
    explanation: >-
      인그레스에서 쓴 것과 같은 종류의 시크릿입니다. 여기서는 게이트웨이가 시크릿을 참조하고, 라우트는 바뀌지 않습니다.
  https:
    title: HTTPS 리스너 추가하기
    text: 이 매니페스트는 게이트웨이에 두 번째 리스너를 추가합니다.
    explanation: >-
      `mode: Terminate`는 게이트웨이에서 요청을 복호화하고, `certificateRefs`는 시크릿을 지정합니다. `parentRefs`의
      `sectionName`으로 하나를 지정하지 않으면 라우트는 호스트 이름이 맞는 모든 리스너에 연결됩니다.
  migrate:
    title: 인그레스 마이그레이션하기
    text: >-
      `tutorial/docs-ingress.yaml`의 인그레스를 읽으세요. 같은 요청을 라우팅하도록 `tutorial/docs-route.yaml`의 대문자
      단어를 바꾸고 적용하세요.
    hints: 호스트, 경로, 백엔드를 옮기세요. `Prefix` 타입은 `PathPrefix`가 됩니다.
    explanation: >-
      인그레스의 각 호스트는 HTTPRoute가 되고 각 경로는 규칙이 됩니다. `tls` 항목은 앞 단계와 같은 HTTPS 리스너가
      됩니다. 사용 중인 인그레스는 새 라우트를 테스트한 뒤에 삭제하세요.
  challenge:
    title: '직접 해 보기: 게이트웨이와 라우트 추가하기'
    text: >-
      80번 포트에 HTTP 리스너가 하나 있는 두 번째 게이트웨이 `staff`를 생성하세요. 여기에 `portal.example` 호스트 전용
      `portal` HTTPRoute를 연결하고, `/today`와 그 하위 경로만 `news` 서비스로 라우팅하세요. 예제에서 시작하세요. 문서나
      kubernetes.io에서 `gateway api` 검색어로 찾을 수 있습니다.
    hints: >-
      kubernetes.io에서는 "Gateway"와 "HTTPRoute" 절입니다. 두 예제를 `---`로 구분해 새 파일에 붙여 넣으세요. 이
      클러스터의 클래스를 지정하고, `namespace`와 리스너의 `hostname`이 있으면 지우세요.
    explanation: >-
      문제가 생기면 순서대로 확인하세요. 게이트웨이는 `Programmed`, 라우트는 `Accepted`와 `ResolvedRefs`가 참이어야
      하고, 서비스에는 엔드포인트가 있어야 합니다. 필드가 기억나지 않으면 `kubectl explain httproute.spec.rules`를
      사용하세요. 공식 문서는 gateway-api.sigs.k8s.io의 "HTTP routing"입니다.
expectations:
  migrated: 인그레스와 호스트, 경로 접두사, 백엔드가 같은 docs HTTPRoute
  gateway: edge 클래스의 public 게이트웨이
  programmed: 게이트웨이에 주소 할당(몇 초 소요)
  route: app HTTPRoute
  attached: news HTTPRoute가 public 게이트웨이 참조
  weights: 나머지 경로의 규칙이 80%는 blue:80, 20%는 green:80으로 전달
  secret: app-tls TLS 시크릿
  https: public 게이트웨이의 HTTPS 리스너
  portal: portal.example 호스트 전용 portal HTTPRoute
  accepted: public 게이트웨이가 라우트를 수락함
  today: /today와 하위 경로만 news 서비스의 포트로 라우팅
  staff: 이 클러스터의 클래스와 80번 포트의 HTTP 리스너 하나가 있는 staff 게이트웨이
  joined: staff 게이트웨이가 라우트를 수락함

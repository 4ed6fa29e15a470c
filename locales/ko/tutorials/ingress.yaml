title: 인그레스로 HTTP 라우팅하기
summary: 클러스터 외부의 요청을 호스트 이름과 경로에 따라 서비스로 라우팅하고 TLS를 추가합니다.
steps:
  class:
    title: 컨트롤러 찾기
    text: >-
      인그레스는 HTTP 요청을 서비스로 라우팅하는 규칙의 모음이고, 프록시인 인그레스 컨트롤러가 이 규칙을 실행합니다.
      인그레스클래스는 설치된 컨트롤러를 가리킵니다. 인그레스클래스를 나열하세요.
    hints: >-
      `kubectl get`에 `ingressclass` 타입을 지정하세요.
    explanation: >-
      이 임시 클러스터에는 `edge` 클래스가 있습니다. 쿠버네티스에는 인그레스 컨트롤러가 포함되어 있지 않습니다.
      컨트롤러가 없으면 인그레스를 생성해도 효과가 없습니다.
  address:
    title: 주소 찾기
    text: >-
      클라이언트는 `LoadBalancer` 타입의 서비스를 통해 컨트롤러에 접근합니다. 이 서비스의 외부 IP 주소를 찾으세요.
      default 네임스페이스에는 없습니다.
    hints: >-
      `-A`로 모든 네임스페이스의 서비스를 나열하세요.
    explanation: >-
      주소는 `172.30.1.200`입니다. 모든 사이트가 이 주소를 함께 쓰므로 `shop`, `cart` 같은 각 사이트의 서비스는
      `ClusterIP` 타입이면 됩니다.
  create:
    title: 인그레스 생성하기
    text: >-
      규칙의 형식은 `HOST/PATH=SERVICE:PORT`이고, 경로 뒤에 `*`를 붙이면 접두사가 됩니다. `shop.example`의 모든 경로를
      `shop` 서비스로 라우팅하세요.
    explanation: >-
      규칙의 서비스를 백엔드라고 하며, 인그레스와 같은 네임스페이스에 있어야 합니다. 포트는 서비스의 `targetPort`가
      아니라 `port`입니다. 호스트나 경로를 더 추가하려면 `--rule`을 반복하세요.
  request:
    title: 요청 보내기
    text: >-
      `curl`은 HTTP 요청을 보냅니다. `shop.example`은 DNS에 없으므로 주소를 사용하고, `-H`로 `Host` 헤더에 호스트 이름을
      지정하세요.
    explanation: >-
      헤더는 요청과 함께 보내는 이름과 값입니다. curl은 보통 URL에서 `Host`를 가져옵니다. 컨트롤러가 이 헤더와 경로를
      자기 클래스의 모든 인그레스 규칙과 비교한 뒤 요청을 `shop`의 파드로 전달했습니다.
  nohost:
    title: 호스트 이름 빼 보기
    text: 같은 요청을 헤더 없이 보내세요.
    prediction:
      question: 응답은 무엇일까요?
      choices:
        - text: shop의 페이지
          feedback: 이 규칙은 `shop.example` 호스트에만 적용됩니다.
        - text: '404 Not Found'
        - text: 연결 거부
          feedback: 컨트롤러는 호스트 이름을 보기 전에 연결을 수락합니다.
    hints: >-
      `curl`에 URL만 지정하세요.
    explanation: >-
      맞는 규칙이 없어서 컨트롤러가 직접 `404 Not Found`로 응답했습니다. 이 오류가 보이면 호스트, 경로, 클래스를
      확인하세요.
  exact:
    title: 경로 추가하기
    text: 두 번째 인그레스는 `/cart`를 `cart` 서비스로 라우팅하며, 규칙에 `*`가 없습니다.
    prediction:
      question: '/cart/items에는 무엇이 응답할까요?'
      choices:
        - text: shop
        - text: cart
          feedback: 이 규칙은 `/cart` 아래의 경로를 포함하지 않습니다.
        - text: '둘 다 아님: 404'
          feedback: 첫 인그레스의 규칙이 이 호스트의 모든 경로와 일치합니다.
    explanation: >-
      `shop`이 응답했습니다. `*`가 없으면 `pathType: Exact`가 되어 `/cart`에만 맞습니다. `pathType: Prefix`라면
      `/cart/items`에도 맞지만 `/cartoon`에는 맞지 않습니다. 여러 규칙이 맞으면 가장 긴 경로가 우선합니다.
  prefix:
    title: 접두사로 매칭하기
    text: >-
      `/cart/items`가 `cart` 서비스로 가도록 `cart` 인그레스를 변경하고 다시 요청하세요.
    hints: >-
      `kubectl edit ingress cart`로 `pathType`을 바꾸거나, 인그레스를 삭제하고 `*`를 붙여 다시 생성하세요.
    explanation: >-
      이제 `/`와 `/cart`가 모두 맞고 더 긴 쪽이 선택됩니다. 컨트롤러는 경로를 그대로 전달하므로 애플리케이션은
      `/cart/items`를 받습니다.
  backend:
    title: 백엔드 고장 내기
    text: >-
      `cart` 디플로이먼트의 레플리카를 0개로 줄이고 다시 요청하세요.
    prediction:
      question: 응답은 무엇일까요?
      choices:
        - text: '404 Not Found'
          feedback: 파드가 없어도 규칙은 여전히 일치합니다.
        - text: shop의 페이지
          feedback: 컨트롤러는 다른 규칙으로 넘어가지 않습니다.
        - text: 서버 오류
    hints: >-
      `kubectl scale`을 실행한 다음 같은 `curl` 명령을 실행하세요.
    explanation: >-
      `503`은 규칙은 맞았지만 백엔드에 준비된 엔드포인트가 없다는 뜻입니다. 서비스 이름이나 포트가 틀려도
      마찬가지입니다. `kubectl describe ingress cart`는 각 백엔드의 엔드포인트를 괄호 안에 보여 줍니다.
  default:
    title: 기본 클래스 지정하기
    text: 이 컨트롤러는 클래스가 없는 인그레스를 무시합니다. 인그레스클래스에 어노테이션을 붙이면 기본 클래스가 됩니다.
    explanation: >-
      이제 API 서버는 클래스가 없는 새 인그레스의 `spec.ingressClassName`을 `edge`로 설정합니다. 기존 인그레스는 바꾸지
      않습니다.
  secret:
    title: 인증서 저장하기
    text: >-
      HTTPS는 TLS로 암호화한 HTTP입니다. 서버는 호스트 이름에 대한 인증서와 그 짝인 개인 키로 신원을 증명합니다.
      `pay.example`의 인증서와 키를 시크릿에 저장하세요.
    explanation: >-
      TLS 시크릿에는 `tls.crt`와 `tls.key` 키가 있으며, 인그레스와 같은 네임스페이스에 있어야 합니다. 사용하려면 규칙
      뒤에 `,tls=SECRET`을 붙이세요. 매니페스트의 `spec.tls`에 `hosts`와 `secretName`을 가진 항목이 추가됩니다.
  tls:
    title: HTTPS 제공하기
    text: >-
      `pay.example`의 모든 경로를 `pay` 서비스의 80번 포트로 라우팅하고 `pay-tls` TLS 시크릿을 사용하는 `pay` 인그레스를
      생성하세요.
    hints: 규칙의 형식은 `HOST/*=SERVICE:PORT,tls=SECRET`입니다.
    explanation: >-
      `kubectl get ingress`에 `pay`의 포트가 80과 443으로 표시됩니다. 컨트롤러가 요청을 복호화해 일반 HTTP로 전달하므로
      백엔드는 그대로 80번 포트를 사용합니다.
  https:
    title: HTTPS 테스트하기
    text: >-
      TLS에서는 헤더를 보내기 전에 호스트 이름이 필요합니다. `--resolve`는 이름을 주소에 연결하고, `-k`는 신뢰할 수 없는
      인증서를 허용합니다.
    explanation: >-
      컨트롤러가 제시한 인증서를 보려면 `-v`를 추가하세요. 시크릿이 없으면 이 컨트롤러는 임시 인증서를 사용하는데,
      `-k`를 쓰면 이 실수가 드러나지 않습니다.
  challenge:
    title: '직접 해 보기: 사이트 공개하기'
    text: >-
      `help.example` 호스트용 `help` 인그레스를 생성하세요. `/docs`와 그 하위 경로는 `docs` 서비스로, `/buy` 경로 하나만
      `shop` 서비스로 라우팅하고 그 밖에는 라우팅하지 마세요. 포트는 직접 확인하세요.
    explanation: >-
      API 서버는 백엔드가 존재하는지 확인하지 않으므로 인그레스는 항상 `curl`로 테스트하세요. `404`이면 호스트, 경로,
      클래스를, `503`이면 서비스나 파드를 확인합니다. 공식 문서는 kubernetes.io의 "Ingress"입니다.
expectations:
  shop: shop.example을 shop:80으로 라우팅하는 edge 클래스의 shop 인그레스
  cart: cart 인그레스
  prefix: cart 인그레스가 /cart 접두사에 매칭
  default: edge가 기본 인그레스클래스
  secret: pay-tls TLS 시크릿
  pay: pay.example의 모든 경로를 pay:80으로 라우팅하는 pay 인그레스
  tls: 인그레스가 pay.example에 pay-tls 시크릿 사용
  help: edge 클래스의 help 인그레스
  docs: /docs와 하위 경로를 docs 서비스의 포트로 라우팅
  buy: /buy 경로만 shop 서비스의 포트로 라우팅
  only: help.example 이외의 호스트와 다른 경로 없음

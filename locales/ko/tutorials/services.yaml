title: 서비스와 DNS
summary: 파드 그룹에 고정 주소와 DNS 이름을 부여하고, 클러스터 외부에서 접근할 수 있게 합니다.
steps:
  addresses:
    title: 파드마다 IP 주소가 있습니다
    text: >-
      이 튜토리얼은 레플리카가 2개인 웹 서버 `menu` 디플로이먼트와 클라이언트로 사용할 `visitor` 파드를
      시작했습니다. `menu` 파드의 IP 주소를 확인하세요.
    hints: >-
      `-o wide`를 사용하면 IP 열이 추가됩니다.
    explanation: >-
      IP 열에 파드마다 고유한 주소가 있고, 다른 파드는 어느 노드에서든 이 주소로 연결할 수 있습니다. 하지만 대체
      파드는 새 주소를 받으므로 클라이언트는 이 주소에 의존할 수 없습니다.
  direct:
    title: 파드에 연결하기
    text: >-
      `wget -qO- URL`은 요청을 보내고 응답을 출력합니다. `visitor` 파드에서 이 명령을 실행하세요. URL은
      `http://주소:8080`이며, 주소는 `menu` 파드 중 하나의 것입니다.
    hints: >-
      주소는 `kubectl get pods -o wide`로 확인합니다. `kubectl exec visitor --` 뒤에 명령을 쓰세요.
    explanation: >-
      파드가 응답했습니다. 모든 파드는 노드나 네임스페이스와 관계없이 하나의 네트워크를 공유합니다. 이 네트워크는
      네트워크 플러그인이 제공하며, 이 클러스터에서는 Flannel입니다. 같은 노드의 파드는 브리지로, 노드끼리는 터널로
      연결됩니다.
  expose:
    title: 서비스 생성하기
    text: >-
      서비스는 파드 그룹에 고정 주소 하나를 제공합니다. `--port`는 클라이언트가 연결하는 포트이고, `--target-port`는
      컨테이너가 수신하는 포트입니다. `--name`은 서비스 이름입니다.
    explanation: >-
      `expose`가 서비스를 생성하고 디플로이먼트의 레이블 셀렉터 `app=menu`를 복사했습니다.
      서비스는 디플로이먼트와 연결되어 있지 않습니다. 같은 네임스페이스에서 이 레이블이 있는 준비된 파드 모두에 트래픽을
      보냅니다. `--name`이 없으면 디플로이먼트의 이름을 쓰고, 셀렉터는 `--selector=키=값`으로 바꿉니다.
  clusterip:
    title: 서비스 살펴보기
    text: 서비스를 조회하세요. `svc`는 이 타입의 짧은 이름입니다.
    hints: >-
      `kubectl get`에 타입과 이름 `menu`를 지정하세요.
    explanation: >-
      TYPE은 기본값인 `ClusterIP`로, 클러스터 안에서만 접근할 수 있습니다. CLUSTER-IP의 주소는 파드가 바뀌어도
      그대로입니다. PORT(S)에는 클라이언트용 포트가 표시됩니다.
  endpoints:
    title: 엔드포인트 찾기
    text: >-
      서비스 뒤에 있는 파드를 엔드포인트라고 합니다. 쿠버네티스는 이를 엔드포인트슬라이스(EndpointSlice) 오브젝트에
      기록합니다. `menu`의 것을 나열한 다음 서비스를 자세히 조회하세요.
    explanation: >-
      두 명령 모두 첫 단계에서 본 파드 주소 2개와 대상 포트 8080을 보여 줍니다. 파드가 생기고 사라질 때마다 쿠버네티스가
      이 목록을 갱신합니다. 서비스가 작동하지 않으면 `Endpoints` 줄부터 확인하세요. 예전 자료에 나오는 `kubectl get
      endpoints`의 API는 사용 중단되었습니다.
  connect:
    title: 이름으로 연결하기
    text: >-
      서비스 이름을 호스트 이름으로 쓸 수 있으므로 클라이언트는 IP 주소를 몰라도 됩니다. `visitor` 파드에서 `menu`
      서비스에 이름으로 요청을 보내세요.
    hints: 앞에서처럼 `wget -qO-`를 사용하세요. 80은 기본 포트이므로 URL은 `http://menu`입니다.
    explanation: >-
      두 파드 중 하나가 응답했습니다. kube-proxy는 모든 노드에서 실행되며 서비스의 전달 규칙을 관리하는 컴포넌트입니다.
      클라이언트는 클러스터 IP의 80번 포트에 연결했고, 이 규칙이 연결을 엔드포인트의 8080번 포트로 전달했습니다.
  dns:
    title: DNS 이름 조회하기
    text: >-
      클러스터의 DNS 서버인 CoreDNS에는 서비스마다 레코드가 있습니다. 전체 이름은
      `서비스.네임스페이스.svc.cluster.local`입니다. `nslookup`으로 이 이름을 조회하세요.
    explanation: >-
      `Server`는 CoreDNS의 주소이고, 마지막 `Address`는 서비스의 클러스터 IP입니다. 짧은 이름 `menu`는 같은
      네임스페이스의 클라이언트만 사용할 수 있습니다. 다른 네임스페이스에서는 `menu.default`나 전체 이름을
      사용하세요.
  empty:
    title: 엔드포인트가 없는 서비스
    text: >-
      `menu` 디플로이먼트의 레플리카를 0개로 줄이고 요청을 다시 보내세요.
    prediction:
      question: 요청은 어떻게 될까요?
      choices:
        - text: 이름을 찾지 못한다
          feedback: DNS 이름은 서비스의 것이고 서비스는 그대로 있습니다.
        - text: 거부된다
        - text: 시간이 초과된다
          feedback: kube-proxy가 이런 연결을 즉시 거부하는 규칙을 추가합니다.
    hints: >-
      `kubectl scale`을 실행한 뒤 `wget` 명령을 반복하세요.
    explanation: >-
      오류에 IP 주소가 있으므로 이름은 여전히 조회되지만, 서비스에 엔드포인트가 없어 연결이 거부됩니다. 셀렉터가
      파드의 레이블과 일치하지 않거나 준비된 파드가 없을 때도 같은 오류가 발생합니다.
  restore:
    title: 새 파드, 같은 서비스
    text: 파드를 다시 늘리고 몇 초 기다린 뒤 요청을 다시 보내세요.
    hints: >-
      `menu`의 레플리카를 다시 2개로 늘리고 `wget` 명령을 반복하세요.
    explanation: >-
      IP 주소가 다른 새 파드이지만 클라이언트는 전과 같은 이름을 사용했습니다. 이 파드에는 `app=menu` 레이블이
      있으므로 준비되자마자 엔드포인트가 되었습니다.
  temporary:
    title: 임시 파드에서 테스트하기
    text: >-
      클라이언트 파드가 없으면 하나 시작합니다. `-i`는 출력을 보여 주고, `--restart=Never`는 명령을 한 번만 실행하고,
      `--rm`은 끝난 파드를 삭제합니다.
    explanation: >-
      파드가 응답을 출력한 뒤 삭제되었습니다. BusyBox는 `wget`, `nslookup` 같은 기본 도구가 들어 있는 작은 이미지입니다.
      다른 네임스페이스에서 테스트하려면 `-n`을 붙이세요.
  nodeport:
    title: 노드의 포트 열기
    text: >-
      `NodePort` 타입의 서비스는 클러스터 밖에서도 접근할 수 있습니다. `kubectl patch`는 `-p`에 JSON(따옴표를 쓴 YAML과
      비슷한 형식)으로 지정한 필드만 변경합니다.
    explanation: >-
      PORT(S)에 30000에서 32767 사이의 숫자가 추가되었습니다. 이것이 노드 포트이며, 모든 노드가 이 포트를 서비스로
      전달합니다. 그 번호로 `curl node01:포트`를 실행해 보세요. `LoadBalancer` 타입은 여기에 더해 보통 클라우드 공급자에
      외부 IP 주소를 요청합니다. `kubectl expose`에서는 `--type`으로 타입을, `nodePort` 필드로 번호를 지정합니다.
  ports:
    title: 포트 편집하기
    text: >-
      새 `takeout` 서비스의 파드에는 `web`과 `stats`라는 이름의 포트가 있습니다. 서비스를 편집해 `NodePort` 타입으로
      바꾸고, 80번 포트에 `nodePort: 30317`과 `targetPort: web`을 지정하세요. `stats`로 가는 9100번 포트도 추가하세요.
      포트가 여럿이면 각각 `name`이 필요합니다.
    hints: >-
      `kubectl edit svc takeout`을 실행하세요. `ports`의 첫 항목에 `name: http`를 넣고, 두 번째 항목 `- {name: stats,
      port: 9100, targetPort: stats}`를 추가하세요.
    explanation: >-
      `curl node01:30317`을 실행해 보세요. 이름으로 쓴 `targetPort`는 컨테이너의 `ports`에 있는 `name`을 가리키므로,
      번호가 바뀌어도 서비스가 계속 작동합니다. 이 이름은 `kubectl get deployment takeout -o yaml`로 확인합니다. 서비스
      포트의 `name`은 이와 무관합니다.
  challenge:
    title: '직접 해 보기: 애플리케이션 노출하기'
    text: >-
      새 `orders` 디플로이먼트의 파드는 5678번 포트에서 수신합니다. 클러스터 안에서는 `http://orders`의 80번
      포트로, 밖에서는 노드 포트로 접근할 수 있게 하세요.
    explanation: >-
      `kubectl exec visitor -- wget -qO- http://orders`로 확인해 보세요. 서비스가 작동하려면 세 가지가 맞아야 합니다.
      셀렉터가 파드의 레이블과 일치하고, 대상 포트가 애플리케이션의 포트이고, 파드가 준비되어 있어야 합니다. 공식 문서는
      kubernetes.io의 "Service"입니다.
expectations:
  service: 포트가 80, 대상 포트가 8080인 menu 서비스
  empty: 레플리카가 0개인 menu 디플로이먼트
  orders: 포트가 80인 orders 서비스
  target: 80번 포트를 파드의 포트로 전달
  selector: orders 파드와 일치하는 셀렉터
  outside: orders 서비스의 노드 포트
  ready: 준비된 파드(몇 초 걸립니다)
  fixed: takeout 서비스의 80번 포트에 노드 포트 30317
  named: 80번 포트의 대상 포트가 web
  second: stats로 전달하는 두 번째 포트 9100

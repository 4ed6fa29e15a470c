title: DNS와 노드 네트워크 복구하기
summary: CoreDNS, kube-proxy, CNI 플러그인을 망가뜨려 보고 증상으로 장애를 구별합니다.
steps:
  working:
    title: 정상적인 서비스 테스트하기
    text: >-
      이 임시 클러스터에는 `shop` 서비스와 `client` 파드가 있습니다. `wget`으로 요청을 보내세요. `-qO-`는 응답만
      출력하고 `-T`는 제한 시간입니다.
    explanation: >-
      이 요청에는 세 컴포넌트가 관여했습니다. CoreDNS가 이름을 서비스의 클러스터 IP로 해석하고, kube-proxy의 규칙이 이를
      파드 IP로 바꾸고, CNI 플러그인인 Flannel이 패킷을 전달했습니다. 장애를 찾을 때는 이름, 클러스터 IP, 파드 IP 순으로
      테스트합니다.
  resolver:
    title: 파드의 DNS 서버 찾기
    text: 컨테이너는 `/etc/resolv.conf` 파일에서 DNS 서버를 찾습니다. `client` 파드에서 이 파일을 출력하세요.
    hints: >-
      `kubectl exec`로 `cat` 명령을 실행하세요.
    explanation: >-
      `nameserver`는 `kube-system`에 있는 `kube-dns` 서비스의 클러스터 IP이며, 이 서비스는 `coredns` 디플로이먼트의
      파드를 선택합니다. 짧은 이름에는 `search` 도메인이 붙으므로 `shop`은 `shop.default.svc.cluster.local`이 됩니다.
  stop:
    title: CoreDNS 중지하기
    text: >-
      `kube-system`의 `coredns` 디플로이먼트를 레플리카 0개로 줄이세요.
    hints: >-
      `kubectl scale`에 `-n`과 `--replicas`를 사용하세요.
    explanation: >-
      이제 `kube-dns` 서비스에는 엔드포인트가 없습니다. kubectl과 노드는 클러스터 DNS를 사용하지 않으므로 영향을 받지
      않습니다.
  name:
    title: 이름으로 테스트하기
    text: >-
      `client`에서 `shop`으로 다시 요청을 보내고 오류를 읽으세요.
    hints: >-
      `kubectl exec`로 `wget -qO- -T 2 shop`을 실행하세요.
    explanation: >-
      `bad address`는 이름을 해석하지 못해 연결을 시도조차 하지 않았다는 뜻입니다. curl은 같은 장애를 `Could not resolve
      host`로 보고합니다. `nslookup 이름`은 이름 조회만 테스트합니다.
  address:
    title: 클러스터 IP로 테스트하기
    text: >-
      `shop` 서비스의 클러스터 IP를 확인하고 그 주소로 요청을 보내세요.
    prediction:
      question: 클러스터 IP로 보낸 요청은 성공할까요?
      choices:
        - text: 성공한다
        - text: CoreDNS가 없어 실패한다
          feedback: CoreDNS는 이름만 조회할 뿐 트래픽을 전달하지 않습니다.
    hints: >-
      `kubectl get service shop`에 표시된 주소를 이름 대신 사용하세요.
    explanation: >-
      주소로는 되고 이름으로는 안 되므로 DNS 장애입니다. CoreDNS 파드, `kube-dns`의 엔드포인트, 53번 포트를 차단하는
      네트워크폴리시를 확인하세요.
  crash:
    title: 시작되지 않는 CoreDNS
    text: >-
      튜토리얼이 CoreDNS의 레플리카를 다시 늘리면서 설정도 바꾸었습니다. `k8s-app=kube-dns` 레이블이 있는 파드가
      실패하는 이유를 찾으세요.
    hints: >-
      `kubectl logs`에 `-n kube-system`과 `-l`을 사용하세요.
    explanation: >-
      CoreDNS는 `coredns` 컨피그맵에 저장된 Corefile을 읽습니다. 각 지시어는 플러그인을 활성화합니다. `kubernetes`는
      서비스 이름을 해석하고, `forward`는 그 밖의 이름을 다른 DNS 서버로 보내며, `hosts`는 고정된 이름을 정의합니다.
      `forwards`는 오타입니다. 기본 Corefile에는 `errors`, `health`, `ready`, `prometheus`, `cache`, `loop`, `reload`,
      `loadbalance`도 있습니다.
  corefile:
    title: Corefile 수정하기
    text: >-
      `coredns` 컨피그맵의 지시어를 고치세요. 그런 다음 CoreDNS 파드가 준비될 때까지 기다리세요.
    hints: >-
      `kubectl edit configmap coredns -n kube-system`으로 `forwards`를 `forward`로 바꾸세요.
    explanation: >-
      이름이 다시 해석됩니다. 재시작을 반복하는 파드는 다음 재시작 때 수정된 파일을 읽으므로 최대 5분이 걸립니다.
      기다리지 않으려면 `kubectl rollout restart deployment coredns -n kube-system`을 실행합니다.
  proxies:
    title: kube-proxy 확인하기
    text: >-
      다음 장애는 `kube-system`의 데몬셋이 모든 노드에서 실행하는 kube-proxy에 있습니다. `k8s-app=kube-proxy` 레이블이
      있는 파드를 나열하세요.
    hints: >-
      `kubectl get pods`에 `-n`과 `-l`을 사용하세요. 파드가 시작 중이면 다시 실행하세요.
    explanation: >-
      모든 노드에서 kube-proxy가 실패합니다. 그래도 kube-proxy가 써 둔 규칙이 각 노드의 커널에 남아 있어 `shop` 요청은
      여전히 성공합니다. 그래서 무언가 바뀔 때까지 장애가 드러나지 않을 수 있습니다.
  stale:
    title: 새 서비스 테스트하기
    text: >-
      `shop` 디플로이먼트를 `--name=cart`로 80번 포트에 한 번 더 노출하고, `client`에서 `cart`로 요청을 보내세요.
    prediction:
      question: 요청은 어떻게 될까요?
      choices:
        - text: shop처럼 성공한다
          feedback: >-
            `shop`의 규칙은 kube-proxy 장애 전에 기록된 것입니다.
        - text: 이름을 찾지 못한다
          feedback: CoreDNS는 새 서비스를 API 서버에서 알아냅니다.
        - text: 시간이 초과된다
    hints: >-
      `kubectl expose`를 실행한 다음 `kubectl exec`로 `wget -qO- -T 2 cart`를 실행하세요.
    explanation: >-
      이름은 해석되었지만 새 클러스터 IP의 규칙이 어느 노드에도 없어 연결에 실패했습니다. 서비스에 엔드포인트가 있고
      파드 IP는 응답하는데 클러스터 IP만 응답하지 않으면 kube-proxy를 확인하세요.
  reason:
    title: kube-proxy의 로그 읽기
    text: kube-proxy가 종료되는 이유를 찾으세요.
    hints: >-
      `kubectl logs`에 `-n kube-system`과 `-l k8s-app=kube-proxy`를 사용하세요.
    explanation: >-
      kube-proxy가 `kubeconfig.yaml`을 찾지 못합니다. 이 디렉터리는 `kube-proxy` 컨피그맵의 볼륨이며, 키는
      `kubeconfig.conf`와 설정 파일인 `config.conf` 두 개입니다. 설정에는 kubeconfig의 경로와 `mode`(비어 있으면
      기본값인 `iptables`, 또는 그 후속인 `nftables`)가 있습니다.
  proxy:
    title: kube-proxy 복구하기
    text: >-
      `kube-proxy` 컨피그맵의 경로를 고치고, 모든 노드에서 kube-proxy가 실행되게 하세요.
    hints: >-
      `kubectl edit`로 `kubeconfig.yaml`을 `kubeconfig.conf`로 바꾸고, `kubectl rollout restart`로 데몬셋을
      재시작하세요.
    explanation: kube-proxy가 시작하면서 모든 서비스를 읽고 빠진 규칙을 추가했습니다. 이제 `cart` 요청이 성공합니다.
  cni:
    title: CNI 설정 삭제하기
    text: >-
      컨테이너 런타임은 `/etc/cni/net.d`의 파일로 CNI 플러그인을 찾습니다. node01에서 이 파일을 삭제하고 노드의 상태를
      지켜보세요.
    explanation: >-
      kubelet이 실행 중인데도 node01은 `NotReady`입니다. `kubectl describe node node01`에 `NetworkPluginNotReady`가
      표시됩니다. 실행 중인 파드는 주소를 유지하지만, 이 노드의 새 파드는 주소를 받을 수 없습니다.
  flannel:
    title: CNI 설정 복원하기
    text: >-
      이 파일은 `kube-flannel` 네임스페이스에 있는 Flannel 파드가 시작될 때 초기화 컨테이너가 작성합니다. 이를 이용하여
      node01을 다시 `Ready`로 만드세요. `--field-selector spec.nodeName=NODE`는 한 노드의 파드만 선택합니다.
    hints: >-
      `kubectl delete pod -n kube-flannel`에 필드 셀렉터를 붙여 node01의 Flannel 파드를 삭제하세요.
    explanation: >-
      데몬셋이 파드를 다시 생성했고, 그 파드가 파일을 복원했습니다. 노드의 네트워크가 준비되지 않았다면 먼저 그 노드에서
      CNI 플러그인의 파드가 실행 중인지 확인하세요.
  challenge:
    title: '직접 해 보기: 장애 찾기'
    text: >-
      `client` 파드가 더 이상 `shop`에 접속하지 못합니다. 경로의 어느 부분이 실패하는지 찾아 원인을 해결하세요.
    explanation: >-
      CoreDNS는 실행 중이었지만 `kube-dns` 서비스의 셀렉터가 파드와 맞지 않았습니다. 이름, 클러스터 IP, 파드 IP를 차례로
      테스트하면 점검할 컴포넌트를 알 수 있습니다. 이것이 마지막 튜토리얼입니다. 이어서 랩을 풀고 모의고사에 도전하세요.
      공식 문서는 kubernetes.io의 "Debugging DNS Resolution"입니다.
expectations:
  zero: 레플리카가 0개인 coredns 디플로이먼트
  gone: CoreDNS 파드 삭제(몇 초 걸립니다)
  forward: Corefile의 forward 지시어
  resolving: 준비된 CoreDNS 파드 2개(재시작하지 않으면 최대 5분 걸립니다)
  cart: 이름이 cart인 서비스
  path: config.conf에 kubeconfig.conf의 경로 지정
  proxying: 준비된 kube-proxy 파드 3개(재시작하지 않으면 최대 5분 걸립니다)
  removed: node01 노드에서 CNI 설정 삭제
  unready: node01 노드가 NotReady 상태(몇 초 걸립니다)
  ready: node01 노드가 Ready 상태
  reachable: client가 이름으로 shop에 접속 가능

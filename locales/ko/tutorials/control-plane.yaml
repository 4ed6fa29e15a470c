title: 컨트롤 플레인의 작동 방식
summary: etcd 내부를 살펴보고, 업데이트 충돌을 일으키고, 컴포넌트를 하나씩 중지하고, kube-proxy의 규칙을 읽습니다.
steps:
  components:
    title: 컴포넌트 찾기
    text: >-
      이 튜토리얼은 임시 클러스터를 사용하므로 마음껏 망가뜨려도 됩니다. 클러스터에서는 `hello` 디플로이먼트가 실행
      중입니다. 먼저 `kube-system` 네임스페이스에 있는 컨트롤 플레인의 파드를 나열하세요.
    hints: >-
      `kubectl get pods`에 `-n`을 사용하세요.
    explanation: >-
      이름이 `controlplane`으로 끝나는 파드 4개는 스태틱 파드입니다. 클러스터의 데이터베이스인 etcd에는 API 서버만
      연결합니다. 나머지 컴포넌트는 서로 호출하지 않고 각자 API 서버의 변경 사항을 감시합니다.
  keys:
    title: etcd 살펴보기
    text: >-
      모든 오브젝트는 키-값 저장소인 etcd에 저장됩니다. 이 튜토리얼이 제공하는 `etcd-keys` 스크립트는 특정 접두사로
      시작하는 키를 나열합니다.
    explanation: >-
      각 오브젝트의 키는 파일 경로와 비슷하며 리소스 타입, 네임스페이스(여기서는 default), 이름으로 구성됩니다. hello
      디플로이먼트의 키는 `/registry/deployments/default/hello`입니다. etcd에 클러스터의 전체 상태가 있으므로,
      클러스터를 백업하려면 etcd를 백업합니다.
  podkeys:
    title: etcd에서 파드 찾기
    text: >-
      `default` 네임스페이스에 있는 파드의 키를 나열하세요.
    hints: 접두사는 `/registry/타입/네임스페이스` 형식입니다.
    explanation: >-
      파드마다 키가 하나씩 있습니다. etcd가 중지되면 API 서버는 오브젝트를 읽지도 쓰지도 못하지만, 노드의 컨테이너는
      계속 실행됩니다.
  copy:
    title: 두 사용자가 같은 오브젝트 수정하기
    text: >-
      두 사용자가 같은 오브젝트를 변경하려고 합니다. 첫 번째 사용자가 되어 `hello` 디플로이먼트를 `mine.yaml` 파일에
      YAML로 저장하세요.
    hints: >-
      `kubectl get`에 `-o yaml`을 사용하고 출력을 `>`로 리다이렉션하세요.
    explanation: >-
      파일에는 resourceVersion 필드가 있습니다(`grep resourceVersion mine.yaml`). 이 값은 디플로이먼트가 업데이트될 때마다 바뀌므로 어느
      버전을 저장했는지 나타냅니다.
  overtake:
    title: 두 번째 사용자가 먼저 업데이트하기
    text: 두 번째 사용자가 되어 디플로이먼트의 레플리카를 3개로 스케일링하세요.
    hints: >-
      `kubectl scale`에 `--replicas`를 사용하세요.
    explanation: >-
      이제 디플로이먼트의 레플리카는 3개이고 resourceVersion도 바뀌었습니다. 파일에는 여전히 레플리카 2개와 이전 resourceVersion이
      있습니다.
  refused:
    title: 오래된 사본 쓰기
    text: 다시 첫 번째 사용자가 되어 디플로이먼트를 파일의 내용으로 덮어쓰세요.
    prediction:
      question: 디플로이먼트의 레플리카는 몇 개가 될까요?
      choices:
        - text: 파일대로 2개
          feedback: 나중의 쓰기는 현재 버전을 바탕으로 할 때만 적용됩니다.
        - text: 그대로 3개
    explanation: >-
      API 서버가 "the object has been modified" 오류로 업데이트를 거부했습니다. 거부하지 않았다면 세 번째 레플리카가 경고 없이 삭제되었을
      것입니다. 쿠버네티스는 오브젝트를 잠그지 않습니다. resourceVersion이 오래된 클라이언트는 충돌 오류를 받고, 오브젝트를 다시 읽은 뒤
      재시도합니다. 이를 낙관적 동시성 제어라고 하며 대부분의 컴포넌트가 사용합니다.
  elect:
    title: 리더 선출
    text: >-
      node01 노드에 예비 스케줄러를 시작했습니다. 리스(Lease) 오브젝트를 보유한 리더만 동작합니다. 매니페스트를 옮겨 첫
      번째 스케줄러를 중지하세요.
    explanation: >-
      이제 두 번째 스케줄러가 리더입니다. 리스는 만료 시간이 있는 잠금입니다. `kubectl get lease -n kube-system
      kube-scheduler` 명령을 실행하고 HOLDER 열을 확인하세요. 리더는 몇 초마다 리스를 갱신해야 하며, 리스가 만료되면
      예비 스케줄러가 리스를 획득합니다.
  restore:
    title: 첫 번째 스케줄러 복구하기
    text: 첫 번째 스케줄러의 매니페스트를 되돌리고, 두 번째 것은 삭제하세요.
    explanation: >-
      controlplane의 스케줄러가 다시 리더입니다. 컨트롤 플레인 노드가 3개이면 리더의 노드가 재시작될 때마다 이런 장애
      조치가 일어납니다. 동작하는 스케줄러가 없으면 새 파드는 이벤트 없이 `Pending`에 머뭅니다. 이때는
      `kubectl logs -n kube-system kube-scheduler-controlplane`을 읽고 매니페스트의 플래그를 고치세요.
  controllers:
    title: 컨트롤러 중지하기
    text: >-
      내장 컨트롤러는 모두 컨트롤러 매니저라는 스태틱 파드 하나에서 실행됩니다. 스케줄러와 같은 방법으로 중지하세요.
      매니페스트인 `kube-controller-manager.yaml`은 다시 필요하므로 보관해 두세요.
    hints: controlplane 노드에서 파일을 `/etc/kubernetes/manifests` 밖으로 옮기세요.
    explanation: >-
      kubelet이 파드를 중지했습니다. 노드에 남은 파드는 `ssh controlplane sudo crictl pods`로 확인할 수 있습니다.
      kubectl도 애플리케이션도 그대로 동작하므로 아직은 아무 문제가 없어 보입니다.
  unattended:
    title: 컨트롤러가 없는 클러스터
    text: >-
      `app=hello` 레이블이 있는 파드를 모두 삭제하세요.
    prediction:
      question: 파드가 대체될까요?
      choices:
        - text: 전처럼 대체된다
          feedback: API 서버는 의도한 상태를 저장할 뿐 파드를 생성하지 않습니다.
        - text: 대체되지만 Pending이다
          feedback: 그것은 스케줄러가 멈췄을 때의 증상입니다.
        - text: 대체되지 않는다
    hints: >-
      `kubectl delete pod`에 `-l`을 사용하세요.
    explanation: >-
      어떤 컨트롤러도 파드를 대체하지 않았습니다. 상태를 기록하는 것도 컨트롤러이므로 `kubectl get deployment hello`는
      여전히 `3/3`을 표시합니다. 오브젝트가 저장되는데도 아무 효과가 없으면 컨트롤러 매니저를 확인하세요.
  resume:
    title: 컨트롤러 시작하기
    text: 컨트롤러 매니저를 다시 시작하세요.
    hints: 매니페스트를 `/etc/kubernetes/manifests`로 되돌리세요.
    explanation: >-
      파드가 돌아왔습니다. 파드가 삭제될 때 컨트롤러는 중지되어 있었지만, 컨트롤러는 변경을 하나하나 볼 필요가 없습니다.
      의도한 상태와 현재 상태를 비교하여 차이를 바로잡기 때문입니다. 컴포넌트의 파드가 아예 없다면
      `sudo find /etc/kubernetes -name '*.yaml'`로 매니페스트를 찾으세요.
  service:
    title: 서비스로 파드 노출하기
    text: 이제 서비스의 트래픽을 따라가 봅니다. `hello` 디플로이먼트를 80번 포트로 노출하세요.
    hints: >-
      `kubectl expose`에 `--port`를 사용하세요.
    explanation: >-
      `kubectl get service hello` 명령을 실행하면 CLUSTER-IP 열에 주소가 표시됩니다. 이 주소는 어떤 파드나 노드에도 속하지 않는 가상 IP
      주소입니다. 이 주소로 보낸 요청이 파드에 도달하는 방법은 다음 단계에서 살펴봅니다.
  rules:
    title: 서비스의 iptables 규칙 살펴보기
    text: >-
      kube-proxy는 모든 노드에서 실행되며, 서비스마다 패킷 전달(iptables) 규칙을 노드의 커널에 추가합니다. node01 노드에서 hello 서비스의
      규칙을 조회하세요.
    explanation: >-
      파드마다 규칙이 하나씩 있고, 화살표 뒤가 파드의 주소입니다. 첫 번째 규칙은 연결의 3분의 1(probability 0.33)에, 두 번째 규칙은
      나머지의 절반에, 마지막 규칙은 남은 전부에 적용됩니다. 트래픽은 프록시 프로세스를 거치지 않고 커널이 파드로 직접 전달합니다. 모든
      노드에 같은 규칙이 있습니다.
  challenge:
    title: '직접 해 보기: 증상 재현하기'
    text: >-
      컴포넌트 하나를 중지하여, 새 파드가 생성되기는 하지만 이벤트 없이 `Pending` 상태로 남게 하세요. 컴포넌트가
      중지되면 `hello`의 레플리카를 늘려 확인하세요.
    explanation: >-
      컴포넌트마다 장애 증상이 다릅니다. 이벤트 없는 `Pending` 파드는 스케줄러, 생성되지 않는 파드는 컨트롤러 매니저,
      연결 거부는 API 서버의 문제입니다. 튜토리얼을 마치면 이 클러스터는 삭제되고 샌드박스가 복원됩니다. 공식 문서는
      kubernetes.io의 "Kubernetes Components"입니다.
expectations:
  copied: mine.yaml 파일에 저장된 디플로이먼트 매니페스트
  three: 레플리카가 3개인 hello 디플로이먼트
  away: 첫 번째 스케줄러의 매니페스트를 /etc/kubernetes/manifests 밖으로 이동
  restored: 첫 번째 스케줄러의 매니페스트를 /etc/kubernetes/manifests로 복원
  alone: node01 노드에서 두 번째 스케줄러의 매니페스트 삭제
  service: 포트가 80인 hello 서비스
  second: 두 번째 스케줄러가 리스를 보유(약 15초 걸립니다)
  first: 첫 번째 스케줄러가 리스를 보유(약 15초 걸립니다)
  removed: 컨트롤러 매니저의 매니페스트를 /etc/kubernetes/manifests 밖으로 이동
  stopped: 컨트롤러 매니저 중지(몇 초 걸립니다)
  none: app=hello 레이블이 있는 파드 모두 삭제
  returned: 컨트롤러 매니저의 매니페스트를 /etc/kubernetes/manifests로 복원
  recreated: 실행 중인 hello 파드 3개(최대 30초 걸립니다)
  unscheduled: 이벤트 없이 Pending 상태인 새 hello 파드

title: 쿠버네티스의 작동 방식
summary: 디플로이먼트를 생성하고 노드 장애를 일으켜, 컴포넌트가 의도한 상태를 복구하는 과정을 살펴봅니다.
steps:
  ask:
    title: 디플로이먼트 생성하기
    text: >-
      쿠버네티스는 애플리케이션을 대신 실행해 주며, `kubectl` 명령으로 조작합니다. nginx 웹 서버의 레플리카(복제본)
      2개를 실행하는 hello 디플로이먼트를 생성하세요.
    explanation: >-
      API 서버가 디플로이먼트를 데이터베이스인 etcd에 저장했고, 컨트롤러가 레플리카마다 파드를 생성했습니다. 스케줄러가
      노드(컴퓨터)를 선택했고, 그 노드의 에이전트인 kubelet이 파드를 시작했습니다.
  list:
    title: 파드 목록 보기
    text: >-
      파드처럼 API 서버가 저장하는 것을 오브젝트라고 합니다. `kubectl get`은 한 타입의 오브젝트를 나열합니다. 레이블은
      오브젝트에 붙이는 꼬리표이며, `-l`은 레이블로 오브젝트를 선택합니다. 디플로이먼트는 파드에 `app=hello` 레이블을
      붙였습니다.
    explanation: >-
      한 행이 파드 하나이며, 이름은 디플로이먼트에서 따옵니다. `Running`은 파드의 컨테이너가 시작되었다는 뜻입니다.
      컨테이너는 nginx 같은 애플리케이션 패키지인 이미지를 실행한 것입니다. `-o wide`를 붙이면 각 파드의 노드도
      표시됩니다.
  replace:
    title: 파드 삭제하기
    text: >-
      1, 2, 3 중 하나를 눌러 아래 질문에 답한 뒤 파드 2개를 모두 삭제하세요. `kubectl delete`는 `kubectl get`과 같은
      인자를 받습니다.
    prediction:
      question: 삭제한 뒤에는 어떤 파드가 있을까요?
      choices:
        - text: 없다
          feedback: 파드는 삭제했지만 그 파드를 요구하는 디플로이먼트는 남아 있습니다.
        - text: 같은 파드가 재시작된다
          feedback: 삭제된 파드는 돌아오지 않고, 디플로이먼트가 새 이름으로 만듭니다.
        - text: 새 파드 2개
    hints: ↑ 키로 이전 명령을 불러와 `get`을 `delete`로 바꾸세요.
    explanation: >-
      두 파드가 삭제되자마자 대체되었습니다. 디플로이먼트의 레플리카셋에는 레플리카 2개라는 의도한 상태가 기록되어
      있습니다. 컨트롤러는 이를 현재 상태와 계속 비교해 부족한 파드를 생성합니다.
  cordon:
    title: 노드 차단(cordon)하기
    text: >-
      node01 노드에 유지보수가 필요합니다. 먼저 새 파드가 이 노드에 스케줄링되지 않도록 하세요. 이 작업을 cordon이라고 합니다.
    explanation: >-
      node01 노드의 기존 파드는 계속 실행됩니다. 새 파드의 노드를 선택하는 스케줄러는 이제부터 node01 노드를 제외합니다.
  nodes:
    title: 노드 목록 보기
    text: >-
      노드가 모여 클러스터를 이룹니다. 노드도 오브젝트입니다. 노드를 나열하고 방금 차단한 노드를 찾으세요.
    hints: >-
      `kubectl get`에 `nodes` 타입을 지정하세요.
    explanation: >-
      node01 노드는 정상을 뜻하는 `Ready`이면서 `SchedulingDisabled` 상태입니다. `controlplane` 노드는 컨트롤 플레인, 즉
      API 서버와 컨트롤러, 스케줄러를 실행합니다. 사용자의 파드는 나머지 두 노드에서 실행됩니다.
  drain:
    title: 노드 드레인(drain)하기
    text: >-
      이제 node01 노드에서 실행 중인 파드를 축출(제거)하세요. 이 작업을 드레인이라고 합니다. 첫 플래그는 모든 노드에서
      실행되어야 하는 데몬셋 파드를 건너뜁니다. 둘째 플래그는 임시(emptyDir) 데이터의 삭제를 허용합니다.
    explanation: >-
      파드는 노드 사이를 이동하지 않습니다. node01의 hello 파드는 삭제되었고, 컨트롤러가 생성한 대체 파드를 스케줄러가
      node02에 할당했습니다. 출력에는 그 노드의 시스템 파드도 나옵니다. 이제 node01을 종료해도 애플리케이션에 영향이
      없습니다.
  uncordon:
    title: 노드 차단 해제(uncordon)하기
    text: 유지보수가 끝났습니다. node01 노드가 새 파드를 다시 받도록 차단을 해제(uncordon)하세요.
    prediction:
      question: 그 뒤에 파드 2개는 어디에서 실행될까요?
      choices:
        - text: 노드마다 하나씩
          feedback: 스케줄러는 새 파드만 배치하며 기존 파드를 재분배하지 않습니다.
        - text: 둘 다 node02
        - text: 둘 다 node01
          feedback: 축출된 파드가 있던 노드는 어디에도 기록되지 않습니다.
    hints: >-
      `cordon`의 반대는 `uncordon`입니다.
    explanation: >-
      의도한 레플리카 2개가 이미 실행 중이므로 파드는 돌아오지 않습니다. node01 노드에는 새 파드만 스케줄링될 수 있습니다. 지금 두
      레플리카는 모두 node02 노드에 있고, 다음 단계에서 node02 노드에 장애가 발생합니다.
  silence:
    title: 노드 장애 재현하기
    text: >-
      각 노드의 kubelet은 파드를 시작하고 10초마다 하트비트를 보냅니다. node02의 kubelet을 중지해 노드 장애를
      재현하세요. `ssh`는 다른 호스트에서, `sudo`는 관리자 권한으로 명령을 실행하고, `systemctl`은 시스템 서비스를
      중지하거나 시작합니다.
    explanation: >-
      아직 달라진 것은 없습니다. 처음 50초 동안 `kubectl get nodes` 명령은 node02 노드를 Ready로 표시합니다. 컨트롤 플레인(클러스터를
      관리하는 컴포넌트)은 노드를 폴링하지 않고 하트비트를 기다리며, 유예 기간이 지나야 노드에 접근할 수 없다고 판단합니다.
  lost:
    title: 50초 후
    text: 50초 동안 기다리며 `kubectl get nodes`로 node02 노드의 상태를 확인하세요.
    explanation: >-
      50초 동안 하트비트가 없어 node02 노드가 NotReady 상태가 되었습니다. 컨트롤 플레인은 노드가 다운되었는지 네트워크
      연결만 끊겼는지 알 수 없으므로 아직 파드를 축출하지 않습니다. 예전 강의에 나오는 40초는
      v1.32 이전의 기본값입니다.
  forsaken:
    title: 5분 후
    text: >-
      노드가 복구될 수도 있으므로 기본적으로 5분 동안은 파드를 축출하지 않습니다. 5분이 지날 때까지 기다리세요.
    explanation: >-
      node02 노드의 파드가 축출되었고, node01 노드에서 대체 파드 2개가 실행 중입니다(`kubectl get pods -o wide`). 기존 파드는 아직
      Terminating 상태로 표시됩니다. 컨테이너가 중지되었는지는 node02 노드의 kubelet만 확인할 수 있는데, kubelet이 중지되어 있기
      때문입니다.
  return:
    title: 노드 복구하기
    text: node02 노드의 kubelet을 다시 시작하세요.
    hints: 중지할 때 사용한 명령에서 `stop`을 `start`로 바꾸세요.
    explanation: >-
      kubelet이 삭제 대상인 기존 파드를 중지했고 node02 노드는 Ready 상태입니다. 그 노드에서 `systemctl status
      kubelet`은 kubelet이 실행 중임을 보여 줍니다. enabled는 부팅할 때마다 시작된다는 뜻입니다. disabled인 노드에서는
      `systemctl enable kubelet`을 실행하세요.
  service:
    title: 서비스로 파드 노출하기
    text: >-
      새 파드는 매번 새 IP 주소를 받으므로 클라이언트는 파드 주소에 의존할 수 없습니다. `kubectl expose`는 모든 hello
      파드에 고정 주소 하나를 제공하는 서비스를 생성합니다. `--port`는 서비스의 포트이며, 기본적으로 파드의 같은 포트로
      전달됩니다.
    explanation: >-
      `kubectl get service hello` 명령을 실행하면 CLUSTER-IP 열에 주소가 표시됩니다. 이 주소는 어떤 파드나 노드에도
      속하지 않는 가상 IP 주소입니다. 이 주소로 들어온 연결은 서비스의 엔드포인트인 hello 파드 중 하나로 전달됩니다.
  tidy:
    title: 정리하기
    text: 디플로이먼트와 서비스를 삭제하세요. 둘 다 이름이 `hello`입니다.
    hints: >-
      `kubectl delete 타입 이름`을 `deployment`와 `service`에 한 번씩 실행하세요.
    explanation: >-
      디플로이먼트를 삭제하자 파드도 삭제되었습니다. 이번에는 의도한 상태 자체를 바꿨으므로 파드가 대체되지 않습니다.
  challenge:
    title: '직접 해 보기: 애플리케이션 실행하기'
    text: >-
      `httpd` 이미지의 레플리카 3개를 `welcome` 디플로이먼트로 실행하고, 포트가 80인 고정 주소 하나를 제공하세요.
    explanation: >-
      이것이 쿠버네티스의 동작 방식입니다. 사용자가 의도한 상태를 선언하면 컴포넌트가 클러스터를 그 상태에 맞춥니다.
      플래그를 외울 필요는 없습니다. `kubectl create deployment --help`에는 방금 사용한 플래그와 함께 컨테이너의 포트를
      기록하는 `--port`가 나옵니다. 공식 문서는 kubernetes.io의 "Learn Kubernetes Basics"입니다.
expectations:
  two: 레플리카가 2개인 hello 디플로이먼트
  nginx: nginx 이미지를 사용하는 컨테이너
  able: 시작할 수 있는 hello 파드 2개. 시작하지 못하는 원인은 이벤트에서 확인하세요
  ready: 준비된 hello 파드 2개(몇 초 걸립니다)
  younger: 기존 파드를 대체하는 새 파드 2개
  closed: SchedulingDisabled 상태인 node01 노드
  emptied: 데몬셋 파드와 스태틱 파드만 남은 node01 노드
  moved: node02 노드에서 준비된 hello 파드 2개(몇 초 걸립니다)
  opened: SchedulingDisabled 상태가 해제된 node01 노드
  silent: node02 노드의 kubelet 중지
  lost: NotReady 상태인 node02 노드(약 50초 걸립니다)
  elsewhere: 다른 노드에서 실행 중인 hello 파드 2개(약 5분 걸립니다)
  awake: node02 노드의 kubelet 실행
  back: Ready 상태인 node02 노드(몇 초 걸립니다)
  cleaned: 기존 파드 삭제(몇 초 걸립니다)
  service: 포트가 80인 hello 서비스
  undeployed: hello 디플로이먼트 삭제
  unserved: hello 서비스 삭제
  welcome: httpd 레플리카가 3개인 welcome 디플로이먼트
  exposed: 포트가 80인 welcome 파드의 서비스
  running: 준비된 welcome 파드 3개(몇 초 걸립니다)

title: API 서버 복구하기
summary: 컨트롤 플레인 노드의 도구만으로 kubectl이 연결되지 않는 원인을 찾습니다.
steps:
  symptom:
    title: 증상 확인하기
    text: 이 임시 클러스터의 API 서버 설정이 방금 변경되었습니다. 노드를 나열해 보세요.
    hints: >-
      `kubectl get nodes`를 사용하세요.
    explanation: >-
      "refused"는 호스트에는 도달했지만 그 포트에서 수신하는 프로세스가 없다는 뜻입니다. 먼저 주소가 컨트롤 플레인
      노드의 6443번 포트인지 확인하세요. 주소가 맞으므로 kubeconfig는 원인이 아닙니다. 노드에서 아래의 연결 고리를
      하나씩 점검합니다.
  ports:
    title: 열린 포트 나열하기
    text: >-
      `ss`는 소켓을 나열합니다. 수신 중인(`-l`) TCP(`-t`) 소켓을 포트 번호(`-n`), 프로세스(`-p`)와 함께 조회하세요.
    explanation: >-
      etcd는 2379번, kubelet은 10250번 포트에서 수신하고 있으므로 둘 다 실행 중입니다. API 서버의 포트인 6443번에서
      수신하는 프로세스는 없습니다.
  exited:
    title: 종료된 컨테이너 찾기
    text: >-
      crictl은 API 서버 없이도 동작합니다. `-a`는 실행 중이 아닌 컨테이너도 포함하고, `--state`는 특정 상태만
      선택합니다.
    explanation: >-
      `kube-apiserver` 컨테이너가 시작과 종료를 반복하고 있으며 ATTEMPT는 재시작 횟수입니다. 즉 kubelet은 매니페스트를
      받아들였고 프로그램 자체가 실패하는 것입니다. ID는 재시작할 때마다 바뀝니다. 스케줄러와 컨트롤러 매니저도
      종료되었지만, API 서버와의 연결이 끊겼기 때문일 뿐입니다. `install-cni` 컨테이너는 정상 종료된 초기화
      컨테이너입니다.
  logs:
    title: 로그 읽기
    text: >-
      `kube-apiserver` 컨테이너가 종료된 이유를 찾으세요.
    hints: 첫 번째 열의 ID를 `sudo crictl logs`에 지정하세요.
    explanation: >-
      API 서버에는 `--authorization-modes`라는 플래그가 없습니다. 컴포넌트는 알 수 없는 플래그나 잘못된 값이 있거나
      파일이 없으면 종료됩니다. 원인은 대개 마지막 줄에 있습니다.
  files:
    title: 로그 파일 읽기
    text: >-
      컨테이너의 로그는 노드의 파일이기도 하므로 ID 없이도 읽을 수 있습니다. `tail`은 파일의 마지막 줄들을 출력합니다.
    explanation: >-
      파일 이름은 `파드_네임스페이스_컨테이너-ID.log` 형식이며 `/var/log/pods`를 가리키는 링크입니다. 각 줄에는 시각과
      스트림(여기서는 `stderr`)이 있습니다. `crictl logs`도 같은 스트림으로 출력하므로, 오류를 파이프나 파일로 보내려면
      `2>&1`을 추가합니다.
  evidence:
    title: 오류 저장하기
    text: 오류가 있는 로그 한 줄만 이 노드의 `/tmp/error.txt`에 저장하세요.
    hints: >-
      `crictl logs` 명령 뒤에 `2>&1 | grep unknown > /tmp/error.txt`를 붙이세요.
    explanation: >-
      문제에서 요구하는 내용은 장애를 고치기 전에 저장하세요. 매니페스트가 바뀌면 kubelet이 파드를 교체하고 로그를
      삭제합니다.
  fix:
    title: 플래그 수정하기
    text: >-
      올바른 이름은 `--authorization-mode`입니다. API 서버의 매니페스트를 수정하고 API 서버가 실행될 때까지 기다리세요.
    hints: >-
      `sudo vim /etc/kubernetes/manifests/kube-apiserver.yaml`을 실행하세요.
    explanation: >-
      kubelet이 변경을 감지하고 파드를 다시 생성했습니다. 이 플래그는 RBAC 같은 인가 방식을 켭니다. 삭제해도 API 서버는
      시작되지만 인가가 꺼진 상태가 됩니다. 철자가 틀린 플래그는 삭제하지 말고 바르게 고치세요.
  admission:
    title: 다른 플래그 읽기
    text: >-
      어드미션 플러그인은 인가된 요청을 검사하거나 변경합니다. 같은 매니페스트에서 플러그인을 추가로 활성화하는 플래그를
      찾으세요.
    hints: >-
      `sudo grep`으로 파일에서 `admission`을 검색하세요.
    explanation: >-
      값은 쉼표로 구분한 목록이며 이름이 모두 정확해야 합니다. `NodeRestriction`은 kubelet이 자신의 노드와 파드만
      수정하도록 제한합니다. `DenyServiceExternalIPs` 등 나머지는 공식 문서에 있습니다. etcd의 주소인 `--etcd-servers`와
      인증서 파일 플래그도 알아 두세요.
  backup:
    title: 매니페스트 백업하기
    text: 매니페스트를 편집하기 전에는 사본을 만드세요. `kube-apiserver.yaml`을 `/root` 디렉터리에 복사하세요.
    hints: >-
      `sudo cp`를 사용하세요. 파일은 `/etc/kubernetes/manifests`에 있습니다.
    explanation: >-
      사본을 매니페스트 디렉터리에 두면 안 됩니다. kubelet은 이름이 점으로 시작하지 않는 파일이라면
      `kube-apiserver.yaml.bak`까지 모두 읽으므로, 사본이 변경 내용을 덮어쓸 수 있습니다.
  yaml:
    title: YAML 망가뜨리기
    text: 이번에는 `metadata` 뒤의 콜론을 지워 다른 장애를 일으키세요.
    prediction:
      question: crictl ps -a에 API 서버는 어떻게 표시될까요?
      choices:
        - text: 재시작을 반복하는 컨테이너
          feedback: kubelet이 매니페스트를 읽을 수 있어야 컨테이너가 시작됩니다.
        - text: 새 컨테이너 없음
    explanation: >-
      API 서버가 중지되었고 `sudo crictl ps -a`에는 새로운 시도가 없습니다. kubelet이 파일을 해석하지 못해 컨테이너를
      시작하지 않으므로 컨테이너 로그도 없습니다.
  journal:
    title: kubelet의 오류 찾기
    text: kubelet의 로그에서 이 매니페스트에 관한 메시지를 찾으세요. 로그가 길므로 필터링하세요.
    hints: >-
      `sudo journalctl -u kubelet`의 출력을 `grep manifest`에 전달하세요.
    explanation: >-
      메시지에 파일과 구문 오류가 있는 줄이 나옵니다. 이 로그에 많이 보이는 "connection refused"는 kubelet도 API 서버에
      연결하지 못해서 생긴 결과일 뿐입니다.
  revert:
    title: 매니페스트 복원하기
    text: 변경을 되돌리고 API 서버가 실행될 때까지 기다리세요.
    hints: >-
      `/root`의 백업을 `/etc/kubernetes/manifests`에 복사하세요.
    explanation: >-
      API 서버가 복구되었습니다. 컨테이너가 종료되면 컨테이너의 로그를, 컨테이너가 아예 없으면 kubelet의 로그를
      읽으세요.
  challenge:
    title: '직접 해 보기: 또 다른 장애'
    text: >-
      컨트롤 플레인이 방금 다시 변경되어 몇 초 안에 kubectl이 동작하지 않게 됩니다. 원인을 찾아 고치세요. 오류를
      보고하는 컴포넌트가 항상 고장 난 컴포넌트인 것은 아닙니다.
    explanation: >-
      인증서 파일이 없어 etcd가 종료되었고, API 서버는 etcd 없이 동작할 수 없습니다. API 서버의 로그에 2379번 포트가
      나오면 다음으로 etcd를 확인하세요. 공식 문서는 kubernetes.io의 "Debugging Kubernetes nodes with crictl"입니다.
expectations:
  evidence: controlplane 노드의 /tmp/error.txt에 오류가 있는 한 줄만 저장
  corrected: 매니페스트의 `--authorization-mode=Node,RBAC` 플래그
  up: API 서버가 응답(몇 분 걸릴 수 있습니다)
  copied: /root/kube-apiserver.yaml에 저장된 사본
  broken: 매니페스트의 metadata 뒤에 콜론이 없음
  down: API 서버 중지(몇 초 걸립니다)
  valid: API 서버의 원래 매니페스트
  cause: 장애의 원인 해결

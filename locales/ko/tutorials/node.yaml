title: 노드 내부
summary: 노드에 로그인해 kubelet, 컨테이너 런타임, 스태틱 파드를 다룹니다.
steps:
  ssh:
    title: 노드에 로그인하기
    text: kubectl로 해결할 수 없는 문제도 있습니다. 노드는 리눅스 호스트이므로 ssh로 로그인하세요.
    explanation: >-
      프롬프트에 `node01`이 표시되고, `exit`를 실행할 때까지 명령은 이 호스트에서 실행됩니다. 시험에서는 무언가를
      변경하기 전에 항상 프롬프트를 확인하세요. 노드의 관리 명령에는 대부분 `sudo`가 필요합니다.
  kubelet:
    title: kubelet 확인하기
    text: >-
      kubelet은 노드의 파드를 실행하는 에이전트입니다. 파드가 아니라 리눅스의 서비스 관리자인 systemd가 관리하는
      서비스입니다. 상태의 앞부분을 확인하세요.
    explanation: >-
      `Active: active (running)`은 kubelet이 지금 실행 중이라는 뜻입니다. `Loaded` 줄의 `enabled`는 노드가 부팅될 때
      시작된다는 뜻입니다. 두 상태는 서로 독립적입니다. 첫 번째는 `systemctl start`로, 두 번째는 `systemctl enable`로
      바꿉니다. `Drop-In` 파일은 서비스에 설정을 추가하며, 여기서는 kubelet의 명령줄을 정합니다.
  journal:
    title: kubelet 로그 읽기
    text: >-
      systemd는 서비스의 로그를 저널에 모읍니다. `-u`는 서비스를, `-n`은 줄 수를 선택하고, `--no-pager`는 긴 줄을
      끝까지 출력합니다.
    explanation: >-
      각 메시지는 프로세스 이름 뒤에 심각도로 시작합니다. `I`는 정보, `W`는 경고, `E`는 오류입니다. 정상적인
      kubelet도 가끔 오류를 기록합니다. kubelet이 시작되지 않으면 원인은 마지막 몇 줄에 있습니다.
  runtime:
    title: 컨테이너 런타임 확인하기
    text: >-
      kubelet은 컨테이너를 직접 실행하지 않고 컨테이너 런타임을 호출합니다. 여기서는 `containerd` 서비스가 런타임입니다.
      이 서비스의 상태를 확인하세요.
    hints: kubelet을 확인할 때처럼 `systemctl status`를 사용하세요.
    explanation: >-
      containerd가 중지되면 노드는 `NotReady` 상태가 됩니다. kubelet은 호스트의 상태에도 의존합니다. 디스크는 `df -h`로,
      메모리는 `free -m`으로, 스왑은 `swapon --show`로 확인합니다. 스왑이 켜져 있으면 kubelet은 기본적으로 시작되지
      않습니다.
  crictl:
    title: 컨테이너 목록 보기
    text: >-
      `crictl`은 컨테이너 런타임에 직접 질의합니다. kube-proxy의 컨테이너를 찾으세요.
    explanation: >-
      첫 번째 열은 `crictl logs`에 전달할 수 있는 컨테이너 ID입니다. `--name`을 빼면 이 노드에서 실행 중인 모든
      컨테이너가 표시되고, `-a`는 종료된 컨테이너도 표시합니다. crictl은 API 서버가 중단되어도 작동합니다. `-q`는 ID만
      출력합니다.
  config:
    title: kubelet 설정 찾기
    text: kubelet은 `/var/lib/kubelet/config.yaml`에서 설정을 읽습니다. 그중 하나를 찾아보세요.
    explanation: >-
      kubelet은 `/etc/kubernetes/manifests` 디렉터리를 감시하고 그 안의 모든 파드 매니페스트를 실행합니다. 이런
      파드를 스태틱 파드라고 합니다. 스케줄러도 API 서버도 필요하지 않습니다.
  static:
    title: 스태틱 파드 생성하기
    text: >-
      이 튜토리얼이 노드의 `/tmp/beacon.yaml`에 파드 매니페스트를 저장했습니다. 이를 스태틱 파드로 실행하세요. `cp 파일
      디렉터리`는 파일을 복사합니다.
    hints: >-
      `sudo`로 파일을 `/etc/kubernetes/manifests/`에 복사하세요.
    explanation: >-
      kubelet이 파일을 발견하고 컨테이너를 시작했습니다. 스케줄러는 관여하지 않았습니다. 스태틱 파드를 변경하거나
      삭제하려면 파일을 편집하거나 제거(`rm`)합니다.
  container:
    title: 컨테이너 찾기
    text: kubectl 없이 `beacon` 컨테이너를 찾으세요.
    hints: >-
      `sudo crictl ps`를 사용하세요.
    explanation: >-
      런타임은 이 컨테이너를 다른 컨테이너와 똑같이 다룹니다. 노드에 있는 모든 컨테이너의 로그는 파일이기도 하며
      `/var/log/containers`에 링크되어 있습니다. kubectl이 동작하지 않을 때는 여기에서 읽으세요.
  mirror:
    title: 클러스터에서 보기
    text: kubectl이 설정된 `base` 호스트로 돌아가 파드를 나열하세요.
    explanation: >-
      `beacon-node01`은 미러 파드입니다. kubelet이 API에 생성하는 읽기 전용 사본으로, 이름 뒤에 노드 이름이
      붙습니다. kubectl로 삭제해도 컨테이너는 계속 실행되고 미러 파드는 다시 생깁니다.
  controlplane:
    title: 컨트롤 플레인의 스태틱 파드
    text: >-
      `ssh 호스트 명령`은 호스트에서 명령 하나를 실행하고, `ls 디렉터리`는 파일을 나열합니다. `controlplane` 노드에 있는
      스태틱 파드의 매니페스트를 나열하세요.
    hints: 디렉터리는 이 노드에서도 `/etc/kubernetes/manifests`입니다.
    explanation: >-
      etcd(모든 오브젝트를 저장하는 데이터베이스), API 서버, 컨트롤러 매니저(컨트롤러를 실행하는 프로그램), 스케줄러는
      모두 스태틱 파드입니다. 그래서 클러스터가 생기기 전에도 시작할 수 있습니다. 컴포넌트의 플래그를 바꾸려면 여기의
      파일을 편집하면 되고, kubelet이 파드를 다시 생성합니다.
  stop:
    title: kubelet 중지하기
    text: node01의 kubelet을 중지하고 컨트롤 플레인이 감지할 때까지 기다리세요.
    prediction:
      question: node01의 컨테이너는 어떻게 될까요?
      choices:
        - text: kubelet과 함께 중지된다
          feedback: 컨테이너는 kubelet이 아니라 컨테이너 런타임이 실행합니다.
        - text: 계속 실행된다
    hints: node01에서 `sudo`로 `systemctl stop`을 실행하세요.
    explanation: >-
      kubelet이 하트비트를 보내지 않으므로 `kubectl get nodes`에 node01이 `NotReady`로 표시됩니다. 노드의 컨테이너는
      containerd에서 계속 실행되지만, 이 노드에서 파드를 시작하거나 중지할 수는 없습니다.
  challenge:
    title: '직접 해 보기: 노드 복구하기'
    text: node01을 다시 `Ready` 상태로 만들고, `beacon` 스태틱 파드를 영구적으로 삭제하세요.
    explanation: >-
      노드가 `Ready` 상태이고 스태틱 파드는 사라졌습니다. 노드가 `NotReady`이면 로그인해서 `systemctl status kubelet`을
      확인하고 `journalctl -u kubelet`을 읽으세요. 아직 node01에 로그인해 있다면 `exit`를 실행하세요. 공식 문서는
      kubernetes.io의 "Create static Pods"입니다.
expectations:
  manifest: /etc/kubernetes/manifests의 beacon.yaml
  running: 실행 중인 파드(몇 초 걸립니다)
  stopped: node01의 kubelet 중지
  unready: NotReady 상태인 node01(50초 걸립니다)
  started: node01의 kubelet 실행
  removed: 스태틱 파드의 매니페스트 제거
  ready: Ready 상태인 node01(몇 초 걸립니다)
  gone: 미러 파드 삭제(몇 초 걸립니다)

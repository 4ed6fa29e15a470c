title: kubeadm으로 클러스터 설치하기
summary: 리눅스 호스트를 준비하고, 컨트롤 플레인을 생성하고, 파드 네트워크를 설치하고, 워커 노드를 추가합니다.
steps:
  swap:
    title: 스왑 끄기
    text: >-
      n1, n2, n3 호스트에는 아직 클러스터가 없습니다. 스왑이 켜져 있으면 kubelet은 기본적으로 시작되지 않습니다. n1에서
      스왑을 모두(`-a`) 끄세요.
    explanation: >-
      스왑은 리눅스가 추가 메모리로 사용하는 디스크 공간입니다. 지금은 꺼졌지만 재부팅하면 다시 켜집니다. 호스트 설정은
      대부분 실행 중인 시스템을 바꾸는 명령과 변경을 영구적으로 유지하는 파일, 두 부분으로 이루어집니다.
  fstab:
    title: 스왑을 꺼진 상태로 유지하기
    text: >-
      `/etc/fstab`에는 부팅할 때 활성화할 파일 시스템과 스왑이 있습니다. 스왑 줄만 삭제하거나 `#`으로 주석 처리하세요.
    hints: >-
      `sudo vim /etc/fstab`으로 파일을 편집하세요.
    explanation: >-
      이제 재부팅해도 스왑이 켜지지 않습니다. 이 단계를 건너뛰면 노드는 정상적으로 동작하다가 첫 재부팅 후에
      `NotReady`가 됩니다.
  module:
    title: 커널 모듈 로드하기
    text: >-
      `br_netfilter` 모듈은 노드 안의 파드 간 트래픽에 iptables 규칙을 적용합니다. 지금과 부팅할 때 로드하세요. `sudo
      tee`는 root로 파일을 씁니다.
    explanation: >-
      나중에 설치할 파드 네트워크인 Flannel에 이 모듈이 필요합니다. `lsmod`는 로드된 모듈을 나열합니다. `sudo echo ... >
      파일`은 현재 셸이 `sudo` 없이 파일을 열기 때문에 실패합니다.
  forwarding:
    title: IP 포워딩 활성화하기
    text: >-
      노드가 파드의 패킷을 라우팅하려면 커널 파라미터로 허용해야 합니다. 파라미터를 파일에 쓰고 `sysctl --system`으로
      설정 파일을 모두 로드하세요.
    explanation: >-
      파라미터가 적용되었고, 리눅스는 부팅할 때마다 `/etc/sysctl.d`를 다시 읽습니다. `sudo sysctl net.ipv4.ip_forward`는
      현재 값을 출력합니다. 값이 0이면 kubeadm은 클러스터를 생성하지 않습니다.
  runtime:
    title: 컨테이너 런타임 설치하기
    text: >-
      `apt-get install`은 패키지를 설치하고 `-y`는 확인 질문을 생략합니다. containerd를 설치하고 기본 설정을 저장하세요.
    explanation: >-
      쿠버네티스는 세 가지 작업을 표준 인터페이스를 통해 플러그인에 맡깁니다. 컨테이너는 컨테이너 런타임
      인터페이스(CRI), 파드 네트워킹은 컨테이너 네트워크 인터페이스(CNI), 볼륨은 컨테이너 스토리지
      인터페이스(CSI)입니다. 앞의 두 가지는 필수입니다.
  cgroup:
    title: cgroup 드라이버 선택하기
    text: >-
      리소스 제한을 적용하는 cgroup은 systemd가 관리해야 합니다. `/etc/containerd/config.toml`에서 `SystemdCgroup`을
      `true`로 바꾸고 containerd를 재시작하세요.
    hints: >-
      `sudo vim`에서 `/SystemdCgroup`으로 검색해 수정하고 `sudo systemctl restart`를 사용하세요.
    explanation: >-
      containerd 2에서는 kubelet이 런타임에서 cgroup 드라이버를 가져오므로 이 설정 하나가 둘 모두에 적용됩니다.
      containerd는 시작할 때만 설정을 읽습니다.
  packages:
    title: 쿠버네티스 패키지 설치하기
    text: >-
      쿠버네티스 패키지 저장소는 `/etc/apt/sources.list.d`에 이미 등록되어 있습니다. `kubelet`, `kubeadm`, `kubectl`
      패키지를 설치하세요.
    hints: >-
      `sudo apt-get install -y`에는 이름을 여러 개 쓸 수 있습니다.
    explanation: >-
      kubeadm은 클러스터를 생성하고 노드를 추가합니다. kubeadm이 아직 설정을 작성하지 않았으므로 kubelet은 실행되지
      못합니다. 내려받은 파일로 패키지를 설치하려면 `sudo dpkg -i 파일.deb`를 사용합니다.
  hold:
    title: 패키지 버전 고정하기
    text: >-
      일반적인 시스템 업데이트로 쿠버네티스가 업그레이드되면 안 됩니다. `apt-mark hold 패키지`는 버전을 고정합니다. 세
      패키지를 모두 고정하세요.
    hints: >-
      `sudo`를 사용하고 `kubelet`, `kubeadm`, `kubectl`을 지정하세요.
    explanation: >-
      `apt-mark showhold`는 고정된 패키지를 나열합니다. n1의 준비가 끝났습니다. 모든 노드에 같은 과정이 필요하며, n2와
      n3은 튜토리얼이 미리 준비해 두었습니다.
  init:
    title: 컨트롤 플레인 생성하기
    text: >-
      `kubeadm init`은 이 호스트를 컨트롤 플레인 노드로 만듭니다. `--pod-network-cidr`은 파드 IP 주소의 범위로, 파드
      네트워크의 범위와 같아야 합니다. 아래 값은 Flannel의 기본값입니다.
    explanation: >-
      출력에 각 단계가 표시됩니다. kubeadm은 호스트를 점검하고(`preflight`), 인증서와 kubeconfig 파일, 스태틱 파드
      매니페스트를 만들고, CoreDNS와 kube-proxy를 설치했습니다. `sudo kubeadm reset`은 실패한 시도를 포함하여 호스트의
      `init`이나 `join`을 되돌립니다.
  kubeconfig:
    title: kubectl 설정하기
    text: >-
      kubeadm이 만든 관리자 kubeconfig는 root만 읽을 수 있습니다. `kubeadm init`의 안내대로 복사하세요. `chown`은 사본의
      소유자를 자신으로 바꿉니다.
    explanation: >-
      이제 n1에서 kubectl을 사용할 수 있습니다. `cp`는 모드 600을 유지하므로 다른 사용자는 사본을 읽을 수 없습니다. 이
      파일은 클러스터의 모든 권한을 부여하므로 워커 노드에 복사하면 안 됩니다.
  nodes:
    title: 노드 확인하기
    text: 노드를 나열하세요.
    prediction:
      question: n1의 상태는 무엇일까요?
      choices:
        - text: Ready
          feedback: 노드는 파드에 네트워크를 제공할 수 있어야 준비됩니다.
        - text: NotReady
        - text: 목록에 없다
          feedback: >-
            `kubeadm init`은 자신의 호스트도 노드로 등록합니다.
    hints: >-
      `kubectl get`을 사용하세요.
    explanation: >-
      kubeadm은 CNI 플러그인을 설치하지 않으므로 n1은 `NotReady`입니다. `kubectl describe node n1`에
      `NetworkPluginNotReady`가 표시되고 CoreDNS 파드는 `Pending` 상태입니다. 컨트롤 플레인 파드는 호스트의 네트워크를
      사용하므로 정상적으로 실행됩니다.
  network:
    title: 파드 네트워크 설치하기
    text: >-
      Flannel의 매니페스트를 `/opt/kube-flannel.yml`에 내려받아 두었습니다. 설치하고 n1이 `Ready`가 될 때까지
      기다리세요.
    hints: >-
      `kubectl apply -f`를 사용하세요.
    explanation: >-
      데몬셋이 모든 노드에서 Flannel을 실행하고 `/etc/cni/net.d`에 CNI 설정을 씁니다. Flannel 자체는 네트워크폴리시를
      적용하지 않습니다. 네트워크폴리시가 필요한 문제에서는 Calico나 Cilium 같은 플러그인을 선택하세요.
  token:
    title: join 명령 만들기
    text: >-
      새 노드는 임시 암호인 부트스트랩 토큰으로 인증합니다. `base`로 돌아가 토큰을 생성하고, 그 토큰을 사용하는 명령을
      출력하세요.
    explanation: >-
      명령에는 API 서버의 주소, 토큰, 노드가 클러스터의 CA를 검증할 때 쓰는 해시가 들어 있습니다. `--ttl`(유효 기간)을
      지정하지 않으면 토큰은 24시간 뒤에 만료됩니다. 토큰은 언제든지 새로 만들 수 있습니다.
  join:
    title: 워커 노드 추가하기
    text: 출력된 명령을 n2에서 root로 실행하세요. 노드가 `Ready`가 될 때까지 기다리세요.
    hints: >-
      `base`에서 `ssh n2 sudo` 뒤에 `kubeadm join` 명령 전체를 입력하세요.
    explanation: >-
      n2의 kubelet은 토큰으로 CSR을 제출했고, 이제 자신의 인증서로 인증합니다. 데몬셋이 새 노드에서 Flannel과
      kube-proxy를 시작했습니다. `ssh n1 kubectl get nodes`로 확인해 보세요.
  revoke:
    title: 토큰 삭제하기
    text: >-
      토큰만 있으면 누구나 노드를 추가할 수 있습니다. n1에서 `kubeadm token list`로 만료되지 않는 토큰을 찾아 `kubeadm
      token delete`로 삭제하세요.
    hints: TTL이 `<forever>`인 토큰입니다. `sudo`를 사용하고, 토큰이나 토큰의 ID(점 앞부분)를 지정하세요.
    explanation: >-
      각 토큰은 `kube-system`의 시크릿입니다. 이미 추가된 노드는 자신의 인증서가 있으므로 토큰을 삭제해도 영향을 받지
      않습니다.
  challenge:
    title: '직접 해 보기: 노드 하나 더 추가하기'
    text: >-
      n3을 워커 노드로 추가하고 `Ready` 상태로 만드세요. 호스트는 준비되어 있지만, 중단된 `kubeadm init`의 파일이 남아
      있습니다.
    explanation: >-
      노드 세 개로 클러스터를 구성했습니다. 사전 점검이 실패하면 무시하지 말고 원인을 해결하세요. 여기서는 `kubeadm
      reset`이 이전 CA와 kubeconfig를 제거했습니다. `--force` 플래그는 확인 질문을 생략합니다. 공식 문서는
      kubernetes.io의 "Creating a cluster with kubeadm"입니다.
expectations:
  swapless: n1의 스왑 끄기
  persistent: /etc/fstab에 활성화된 스왑 줄이 없음
  root: /etc/fstab에 루트 파일 시스템 줄 유지
  loaded: br_netfilter 모듈 로드
  listed: /etc/modules-load.d의 파일에 br_netfilter 등록
  forwarding: net.ipv4.ip_forward 값이 1
  installed: containerd 설치
  configured: /etc/containerd/config.toml에 저장된 기본 설정
  systemd: /etc/containerd/config.toml의 SystemdCgroup = true
  restarted: 변경 후 containerd 재시작
  packages: kubelet, kubeadm, kubectl 설치
  held: kubelet, kubeadm, kubectl 버전 고정
  initialized: n1에서 실행 중인 컨트롤 플레인
  range: 파드 범위 10.244.0.0/16(다시 시도하기 전에 `sudo kubeadm reset`을 실행하세요)
  owned: ~/.kube/config의 소유자가 자신임
  copied: n1의 `~/.kube/config`에 복사된 관리자 kubeconfig
  flannel: Flannel 데몬셋
  ready: n1이 Ready 상태(최대 30초 걸립니다)
  joined: n2를 클러스터에 추가
  worker: n2가 Ready 상태(최대 30초 걸립니다)
  revoked: 만료되지 않는 부트스트랩 토큰이 없음
  added: n3을 클러스터에 추가
  third: n3이 Ready 상태(최대 30초 걸립니다)

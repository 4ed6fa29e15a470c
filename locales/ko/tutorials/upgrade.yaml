title: 클러스터 업그레이드하기
summary: kubeadm으로 컨트롤 플레인과 워커 노드를 다음 마이너 버전으로 업그레이드합니다.
steps:
  versions:
    title: 버전 확인하기
    text: >-
      이 임시 클러스터는 마이너 버전이 하나 낮습니다. 버전은 메이저.마이너.패치 형식입니다. 각 노드의 버전을 확인하세요.
    hints: >-
      `kubectl get nodes`에 VERSION 열이 있습니다.
    explanation: >-
      업그레이드는 마이너 버전을 하나씩 올립니다. kubelet은 API 서버보다 마이너 버전이 세 개까지 낮아도 되지만 높아서는
      안 되므로, 컨트롤 플레인부터 업그레이드합니다. 모든 노드에서 순서는 같습니다.
  repository:
    title: 패키지 저장소 변경하기
    text: 패키지 저장소는 마이너 버전마다 따로 있습니다. controlplane 노드에 로그인하여 저장소 주소의 마이너 버전을 1 올리세요.
    explanation: >-
      이 주소를 바꾸지 않으면 apt는 이전 마이너 버전의 패치 릴리스만 찾습니다. 이 파일은 노드마다 있으므로 나중에
      node01에서도 바꿔야 합니다.
  available:
    title: 사용 가능한 버전 나열하기
    text: >-
      `apt-get update`는 저장소의 패키지 목록을 내려받고, `apt-cache madison`은 패키지의 버전을 보여 줍니다.
    explanation: >-
      첫 줄이 최신 버전이며, 이 버전으로 업그레이드합니다. 접미사 `-1.1`은 패키지의 리비전입니다. 문제가 지정하는 버전은
      최신이 아닐 수도 있으므로 항상 `패키지=버전` 형식으로 설치하세요.
  held:
    title: kubeadm 업그레이드 시도하기
    text: >-
      업그레이드는 kubeadm이 수행하므로 kubeadm부터 새 버전이어야 합니다. 이 패키지는 클러스터를 설치할 때
      고정되었습니다.
    prediction:
      question: apt는 어떻게 할까요?
      choices:
        - text: 새 버전을 설치한다
          feedback: >-
            `-y`를 쓰면 버전을 직접 지정해도 고정이 적용됩니다.
        - text: 거부한다
    explanation: >-
      apt가 고정된 패키지의 변경을 거부했습니다. `apt-mark unhold`는 고정을 해제합니다. `apt-get install`에
      `--allow-change-held-packages`를 사용해도 됩니다. 어느 방법이든 설치 후에는 다시 고정하세요.
  kubeadm:
    title: kubeadm 업그레이드하기
    text: >-
      `kubeadm` 패키지를 최신 버전으로 업그레이드하고 다시 고정하세요.
    hints: >-
      `sudo apt-mark unhold kubeadm`을 실행하고, 다시 설치한 다음 `sudo apt-mark hold kubeadm`을 실행하세요.
    explanation: >-
      이제 `kubeadm version`은 새 버전을 출력합니다. 바뀐 것은 이 도구뿐이며 클러스터는 아직 이전 버전입니다.
  plan:
    title: 업그레이드 계획 확인하기
    text: >-
      `kubeadm upgrade plan`은 클러스터를 업그레이드할 수 있는지 점검하며, 아무것도 변경하지 않습니다.
    explanation: >-
      표에는 각 컴포넌트의 현재 버전과 대상 버전이 나옵니다. kubelet은 직접 업그레이드해야 하므로 따로 표시됩니다.
      업그레이드를 적용하는 명령도 함께 출력됩니다.
  apply:
    title: 컨트롤 플레인 업그레이드하기
    text: >-
      업그레이드를 적용하세요. `--yes`는 확인 질문을 생략합니다. 운영 환경에서는 먼저 etcd를 백업하며, 그 방법은 다음
      튜토리얼에서 다룹니다.
    explanation: >-
      kubeadm이 스태틱 파드 매니페스트를 하나씩 교체하고, 인증서를 갱신하고, kube-proxy와 CoreDNS를 업데이트했습니다.
      API 서버가 재시작되는 동안에도 애플리케이션은 계속 실행됩니다.
  unchanged:
    title: 버전 다시 확인하기
    text: 이 노드에서도 kubectl을 사용할 수 있습니다. 노드를 다시 나열하세요.
    prediction:
      question: controlplane에는 어떤 버전이 표시될까요?
      choices:
        - text: 새 버전
          feedback: kubeadm은 스태틱 파드만 업그레이드하고 kubelet 패키지는 그대로 둡니다.
        - text: node01과 같은 버전
    hints: >-
      `kubectl get nodes`를 사용하세요.
    explanation: >-
      이 열은 kubelet의 버전이므로 두 노드 모두 아직 이전 버전으로 표시됩니다. `kubectl version`을 실행하면 API 서버가
      업그레이드된 것을 확인할 수 있습니다.
  drain:
    title: 노드 드레인하기
    text: kubelet의 마이너 버전을 올리기 전에는 노드를 드레인해야 합니다. controlplane 노드를 드레인하세요.
    hints: >-
      `kubectl drain`에 `--ignore-daemonsets`를 사용하세요.
    explanation: >-
      노드가 코든되었습니다. 드레인은 스태틱 파드를 축출하지 않으므로 컨트롤 플레인은 계속 실행됩니다. emptyDir 볼륨을
      사용하는 파드가 있으면 `--delete-emptydir-data`도 필요합니다.
  packages:
    title: kubelet 패키지 업그레이드하기
    text: controlplane 노드에서 `kubelet`과 `kubectl` 패키지를 kubeadm과 같은 버전으로 업그레이드하고 다시 고정하세요.
    hints: kubeadm과 마찬가지로 `unhold`, `install`, `hold` 세 명령을 사용하세요.
    explanation: 새 바이너리가 설치되었습니다. API 서버보다 새로운 버전의 kubelet을 설치해서는 안 됩니다.
  restart:
    title: kubelet 재시작하기
    text: >-
      실행 중인 kubelet은 아직 이전 버전입니다. 패키지가 바꾸었을 수 있는 서비스 파일을 `daemon-reload`로 다시 읽은 다음
      kubelet을 재시작하세요.
    explanation: >-
      이제 `kubectl get nodes`에 controlplane 노드의 새 버전이 표시됩니다. 업그레이드 후에도 이전 버전이 표시된다면 대개
      이 재시작을 빠뜨린 것입니다.
  uncordon:
    title: 노드를 다시 사용하기
    text: controlplane 노드를 다시 스케줄링할 수 있게 하세요.
    hints: >-
      `kubectl uncordon`을 사용하세요.
    explanation: >-
      컨트롤 플레인 노드의 업그레이드가 끝났습니다. 추가 컨트롤 플레인 노드를 포함한 나머지 노드에서는 `kubeadm upgrade
      apply` 대신 `kubeadm upgrade node`를 실행합니다.
  worker:
    title: 워커 노드의 kubeadm 업그레이드하기
    text: >-
      `base`로 돌아가 node01에 로그인하세요. `/etc/apt/sources.list.d/kubernetes.list`의 저장소를 바꾸고, `kubeadm`을
      같은 버전으로 업그레이드한 뒤 고정하세요.
    hints: >-
      파일의 마이너 버전을 바꾸고 `sudo apt-get update`를 실행하세요. 그런 다음 `unhold`, `install`, `hold`를
      사용하세요.
    explanation: >-
      컨트롤 플레인 노드에서 실행한 명령과 같습니다. apt가 버전을 찾지 못하면 저장소를 확인하고 `apt-get update`를
      실행하세요.
  node:
    title: 노드 설정 업그레이드하기
    text: 워커 노드에는 컨트롤 플레인이 없으므로 버전을 지정하지 않습니다. 노드를 업데이트하세요.
    explanation: >-
      kubeadm이 `kubelet-config` 컨피그맵을 `/var/lib/kubelet/config.yaml`에 내려받았습니다. kubelet은 다음에 재시작할
      때 이 파일을 읽습니다. 워커 노드에는 kubectl이 설정되어 있지 않으므로 먼저 `exit`를 실행하세요.
  challenge:
    title: '직접 해 보기: 업그레이드 마무리하기'
    text: >-
      kubectl을 포함하여 node01의 업그레이드를 마치세요. 먼저 파드를 축출해야 합니다. 끝나면 패키지가 고정되어 있고
      노드가 다시 파드를 받을 수 있어야 합니다.
    explanation: >-
      두 노드 모두 새 버전입니다. 이 클러스터에는 워커 노드가 하나뿐이어서 드레인하는 동안 `shop` 파드가 `Pending`
      상태였습니다. 노드가 더 많으면 하나씩 업그레이드하여 애플리케이션을 계속 제공할 수 있습니다. 공식 문서는
      kubernetes.io의 "Upgrading kubeadm clusters"입니다.
expectations:
  repository: kubernetes.list에 다음 마이너 버전의 저장소 지정
  kubeadm: 최신 버전의 kubeadm 설치
  held: 업그레이드한 패키지 고정
  applied: 컨트롤 플레인이 kubeadm과 같은 버전
  cordoned: controlplane 노드 드레인
  packages: kubelet과 kubectl이 kubeadm과 같은 버전
  restarted: 노드가 새 kubelet 버전을 보고
  uncordoned: 노드가 스케줄링 가능한 상태
  evicted: node01 노드에서 파드 축출
  ready: node01 노드가 Ready 상태(몇 초 걸립니다)

title: etcd 백업과 고가용성
summary: etcd 클러스터를 살펴보고, 스냅샷을 저장하고, 쿼럼을 잃은 뒤 스냅샷으로 클러스터를 복원합니다.
steps:
  topology:
    title: 고가용성 컨트롤 플레인
    text: >-
      이 임시 클러스터에는 컨트롤 플레인 노드가 세 개 있어 하나에 장애가 나도 동작합니다. `kube-system`에서
      `component=etcd` 레이블이 있는 파드를 나열하세요.
    hints: >-
      `kubectl get pods`에 `-n`과 `-l`을 사용하세요.
    explanation: >-
      컨트롤 플레인 노드마다 API 서버와 etcd 멤버(같은 데이터를 저장하는 서버 중 하나)가 실행됩니다. 별도의 호스트를
      쓰는 외부 etcd와 구분하여 중첩된(stacked) etcd라고 합니다. 클라이언트는 로드 밸런서 `lb`에 연결하며, 그 주소는
      `kubeadm init`의 `--control-plane-endpoint`로 지정합니다.
  files:
    title: etcd 인증서 찾기
    text: >-
      etcd는 자체 CA가 서명한 인증서가 있는 클라이언트만 받아들입니다. controlplane에 로그인해 etcd 매니페스트에서
      경로와 주소를 찾으세요. `-e`는 패턴을 하나씩 추가합니다.
    explanation: >-
      클라이언트인 `etcdctl`에는 이 중 세 파일이 필요합니다. `trusted-ca-file`은 `--cacert`에, `cert-file`은 `--cert`에,
      `key-file`은 `--key`에 지정합니다. `--endpoints`를 생략하면 `127.0.0.1:2379`에 연결합니다. `peer` 파일은 2380번
      포트의 멤버 간 통신에 쓰입니다.
  members:
    title: 멤버 나열하기
    text: >-
      인증서 디렉터리로 이동한 다음 etcd 클러스터의 멤버를 나열하세요. 이 주소는 기본값이므로 `--endpoints`는 생략할 수
      있습니다.
    explanation: >-
      각 줄은 멤버 ID로 시작하며, 모든 멤버가 전체 데이터를 저장합니다. 새 멤버와 함께 컨트롤 플레인 노드를 추가하려면
      `kubeadm join`에 `--control-plane`과 `--certificate-key`를 사용합니다. 이 키는 `kubeadm init phase upload-certs
      --upload-certs`가 출력합니다.
  leader:
    title: 리더 찾기
    text: >-
      멤버들은 리더를 선출합니다. etcdctl의 `endpoint status` 명령으로 리더를 찾으세요. `--cluster`는 모든 멤버를
      조회하고 `-w table`은 열 제목을 표시합니다.
    hints: >-
      `/etc/kubernetes/pki/etcd`에서 이전 명령의 `member list`만 바꾸어 실행하세요.
    explanation: >-
      IS LEADER 열이 `true`인 멤버가 리더입니다. 표가 줄바꿈되면 각 행의 첫 번째 `true` 또는 `false`를 보세요. 리더는
      과반수의 멤버가 저장한 뒤에야 쓰기를 확정합니다. 이 과반수를 쿼럼이라고 하며, 멤버가 셋이면 둘입니다.
  save:
    title: 스냅샷 저장하기
    text: >-
      삭제도 복제되므로 복제는 백업이 아닙니다. etcdctl의 `snapshot save 파일` 명령으로 `/srv/backup.db`에 전체 데이터의
      사본인 스냅샷을 저장하세요.
    hints: >-
      `sudo etcdctl`에 같은 `--cacert`, `--cert`, `--key`를 사용하세요.
    explanation: >-
      멤버 하나의 스냅샷에 시크릿을 포함한 클러스터의 모든 오브젝트가 들어 있으므로, 다른 호스트에 안전하게 보관하세요.
      볼륨의 데이터는 포함되지 않습니다.
  status:
    title: 스냅샷 검증하기
    text: 또 다른 도구인 `etcdutl`은 파일을 직접 다루므로 인증서도 실행 중인 etcd도 필요 없습니다. 스냅샷을 확인하세요.
    explanation: >-
      REVISION은 쓰기마다 증가하는 값으로, 스냅샷이 어느 시점의 상태인지 나타냅니다. TOTAL KEYS는 대략 오브젝트의
      개수입니다. `-w json`은 같은 값을 JSON으로 출력합니다.
  one:
    title: 멤버 하나 중지하기
    text: >-
      `base`로 돌아간 다음, 스태틱 파드로 실행 중인 controlplane3 노드의 etcd 멤버를 중지하세요.
    hints: 그 노드에서 `etcd.yaml`을 `/etc/kubernetes/manifests` 밖으로 옮기세요.
    explanation: >-
      세 멤버 중 둘이 남았습니다. 중지한 멤버가 리더였다면 나머지가 새 리더를 선출합니다. controlplane3의 API 서버가
      상태 점검에 실패하면 로드 밸런서는 그 서버를 사용하지 않습니다.
  write:
    title: 멤버 둘로 쓰기
    text: >-
      `late`라는 빈 컨피그맵을 생성하세요.
    prediction:
      question: 클러스터는 아직 변경을 받아들일까요?
      choices:
        - text: 받아들인다
        - text: 읽기만 가능하다
          feedback: 쓰기에는 전체 멤버가 아니라 과반수만 필요합니다.
    hints: >-
      `kubectl create configmap`을 사용하세요.
    explanation: >-
      멤버 둘이면 쿼럼이므로 쓰기에 성공했습니다. 멤버가 넷이면 쿼럼만 셋으로 늘고 견딜 수 있는 장애 수는 그대로이므로,
      etcd 클러스터는 홀수로 구성합니다.
  two:
    title: 두 번째 멤버 중지하기
    text: controlplane2 노드의 etcd 멤버도 중지하세요.
    hints: controlplane3에서처럼 매니페스트를 다른 곳으로 옮기세요.
    explanation: 이제 controlplane 노드의 멤버만 실행 중입니다. 이 멤버에는 전체 데이터의 사본이 있습니다.
  quorum:
    title: 쿼럼을 잃은 클러스터
    text: 컨피그맵을 나열하세요. `--request-timeout`은 kubectl이 응답을 기다리는 시간을 제한합니다.
    prediction:
      question: 멤버가 하나여도 읽기는 가능할까요?
      choices:
        - text: 데이터가 있으므로 가능하다
          feedback: 기본적으로 읽기도 과반수의 확인이 필요합니다.
        - text: 요청이 실패한다
    explanation: >-
      요청이 실패했습니다. 쿼럼이 없으면 멤버는 자신의 데이터가 최신인지 알 수 없습니다. 실행 중인 컨테이너는 영향을
      받지 않습니다. 중지한 멤버 하나를 시작하면 해결되지만, 여기서는 둘 다 영구히 손실되어 스냅샷이 필요하다고
      가정합니다.
  restore:
    title: 스냅샷 복원하기
    text: controlplane에서 다른 컴포넌트를 중지하고 스냅샷을 복원하세요.
    explanation: >-
      `--data-dir` 디렉터리에는 멤버가 하나인 새 etcd 클러스터가 들어 있으며, 혼자서 쿼럼을 이룹니다. 실행 중인 etcd는
      아직 이를 사용하지 않습니다. 컨테이너가 `etcd-data`라는 hostPath 볼륨으로 이전 디렉터리 `/var/lib/etcd`를
      마운트하기 때문입니다.
  switch:
    title: 복원한 데이터로 etcd 시작하기
    text: >-
      etcd 매니페스트에서 `etcd-data` 볼륨의 `hostPath.path`를 `/var/lib/etcd-restored`로 바꾸세요. 그런 다음
      `kube-*.yaml` 매니페스트 세 개를 되돌려 놓고 API 서버를 기다리세요.
    hints: >-
      `sudo vim /etc/kubernetes/manifests/etcd.yaml`을 실행하세요. 볼륨은 파일 끝에 있습니다. `--data-dir`과
      `mountPath`는 바꾸지 마세요.
    explanation: >-
      kubelet이 복원된 데이터로 etcd 파드를 다시 생성했습니다. 다른 컴포넌트는 오브젝트를 캐시하므로 중지해야 합니다. 실제 API
      서버는 계속 실행하면 몇 분간 이전 데이터를 보여 줄 수 있습니다. 컨트롤 플레인 노드가 하나여도 절차는 같습니다.
      실제 노드에서는 kubelet도 재시작하세요.
  verify:
    title: 복원된 데이터 확인하기
    text: >-
      `default` 네임스페이스의 컨피그맵을 나열하세요.
    prediction:
      question: late 컨피그맵이 있을까요?
      choices:
        - text: 있다
          feedback: 복원은 데이터를 병합하지 않고 교체합니다.
        - text: 없다
    hints: >-
      `kubectl get`을 사용하세요. 실패하면 잠시 후 다시 시도하세요.
    explanation: >-
      클러스터는 다시 응답하지만 `late`는 사라졌습니다. 복원하면 스냅샷 이후의 변경은 모두 없어집니다. 고가용성을
      되찾으려면 복원된 멤버의 피어 URL(`http://localhost:2380`)을 `etcdctl member update`로 바꾼 뒤 나머지 두 노드를
      초기화하고 다시 추가해야 합니다.
  challenge:
    title: '직접 해 보기: 삭제된 오브젝트 복구하기'
    text: >-
      `orders` 컨피그맵은 스냅샷을 저장하기 전에 삭제되었습니다. controlplane 노드에 있는 더 오래된 스냅샷
      `/srv/nightly.db`로 클러스터를 복원하여 되살리세요.
    explanation: >-
      `orders`가 복구되었습니다. 스냅샷은 `etcdctl`과 인증서로 저장하고, `etcdutl`로 새 디렉터리에 복원합니다. 다른
      컴포넌트를 중지한 상태에서 hostPath 볼륨이 그 디렉터리를 가리키게 합니다. 공식 문서는 kubernetes.io의 "Operating
      etcd clusters for Kubernetes"입니다.
expectations:
  saved: controlplane 노드의 /srv/backup.db에 저장된 스냅샷
  moved: 그 노드의 etcd 매니페스트를 /etc/kubernetes/manifests 밖으로 이동
  stopped: 멤버 중지(몇 초 걸립니다)
  late: 이름이 late인 컨피그맵
  restored: /var/lib/etcd-restored에 복원된 데이터
  volume: 경로가 /var/lib/etcd-restored인 hostPath 볼륨
  returned: kube-*.yaml 파일 세 개를 /etc/kubernetes/manifests로 이동
  recovered: 복원된 데이터로 etcd 실행(최대 1분 걸립니다)
  orders: 원래의 orders 컨피그맵(복원 후 최대 1분 걸립니다)

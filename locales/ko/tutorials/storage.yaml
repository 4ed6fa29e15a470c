title: 퍼시스턴트 스토리지
summary: 퍼시스턴트볼륨클레임, 퍼시스턴트볼륨, 스토리지클래스로 파드가 삭제된 뒤에도 데이터를 유지합니다.
steps:
  write:
    title: 컨테이너에 파일 쓰기
    text: >-
      이 튜토리얼은 별도의 스토리지가 없는 `notebook` 파드를 시작했습니다. 시작될 때까지 몇 초 기다린 뒤 컨테이너에
      파일을 생성하세요.
    explanation: >-
      `tee`가 텍스트를 출력하고 `/mnt/todo`에 기록했습니다. 이 파일은 컨테이너 자체의 파일 시스템에 있으며, 이 파일
      시스템은 항상 이미지의 새 복사본으로 시작합니다.
  lose:
    title: 파드 다시 생성하기
    text: >-
      `tutorial/scratch.yaml`로 파드를 다시 생성하고 몇 초 기다린 뒤 `/mnt/todo`를 출력하세요.
    prediction:
      question: 파일이 남아 있을까요?
      choices:
        - text: 이름이 같으므로 남는다
          feedback: 새 파드의 새 컨테이너는 이미지에서 다시 시작합니다.
        - text: 사라진다
    hints: >-
      `kubectl replace --force -f`를 실행한 뒤 `kubectl exec`로 `cat`을 실행하세요.
    explanation: >-
      파일이 사라졌습니다. 컨테이너의 파일은 컨테이너가 재시작되거나 교체될 때마다 사라집니다. 유지해야 하는
      데이터는 파드와 독립적으로 존재하는 스토리지인 퍼시스턴트볼륨(PV)에 저장합니다.
  class:
    title: 스토리지클래스 목록 보기
    text: >-
      스토리지클래스는 클러스터가 필요할 때 생성할 수 있는 스토리지의 종류를 나타냅니다. 짧은 이름은 `sc`입니다.
    explanation: >-
      `local-path`의 PROVISIONER(볼륨을 생성하는 프로그램)는 노드의 디렉터리를 사용합니다. `Delete`와
      `WaitForFirstConsumer`의 효과는 곧 살펴봅니다. 이 클래스가 기본 클래스입니다.
  manifest:
    title: 필요한 스토리지 기술하기
    text: >-
      스토리지는 퍼시스턴트볼륨클레임(PVC)으로 요청합니다. PVC용 `kubectl create` 명령은 없으므로 이 매니페스트를
      읽어 보세요.
    explanation: >-
      이 PVC는 1GiB를 요청합니다. 접근 모드 `ReadWriteOnce`는 한 번에 한 노드만 볼륨을 읽기-쓰기로 마운트할 수
      있다는 뜻입니다. `storageClassName`이 없으므로 기본 클래스가 적용됩니다.
  claim:
    title: PVC 생성하기
    text: >-
      `tutorial/pvc.yaml`로 PVC를 생성하고 PVC를 나열하세요. 이 타입의 짧은 이름은 `pvc`입니다.
    hints: >-
      `kubectl apply -f`와 `kubectl get`을 사용하세요.
    explanation: >-
      PVC는 `Pending` 상태이고 VOLUME 열은 비어 있습니다. 오류가 아닙니다. `WaitForFirstConsumer`에서는 볼륨을 파드의
      노드에 배치할 수 있도록, 파드가 PVC를 사용할 때에야 볼륨을 생성합니다. 다른 네임스페이스에 생성하려면 `kubectl
      apply`에 `-n`을 붙입니다.
  mount:
    title: 파드에서 PVC 사용하기
    text: 이 버전의 파드는 PVC를 사용합니다. 매니페스트를 읽고 파드를 다시 생성하세요.
    explanation: >-
      `volumes`는 PVC를 참조하고 볼륨 이름을 `data`로 정합니다. `volumeMounts`는 그 볼륨을 컨테이너의 `/mnt`에
      마운트합니다. 파드는 PV를 직접 참조하지 않으므로 어떤 스토리지에서도 같은 매니페스트를 사용할 수 있습니다.
  bound:
    title: 바인딩된 PVC
    text: 퍼시스턴트볼륨(`pv`)을 나열하세요.
    hints: >-
      `kubectl get`에 짧은 이름을 지정하세요.
    explanation: >-
      프로비저너가 자동으로 이름을 정해 `1Gi` PV를 생성했습니다. 이를 동적 프로비저닝이라고 합니다. STATUS는
      `Bound`이고 CLAIM은 `default/notes`입니다. PV는 정확히 하나의 PVC에 속합니다. PVC는 네임스페이스에 속하지만
      PV는 그렇지 않습니다.
  survive:
    title: 파일을 쓰고 파드를 한 번 더 생성하기
    text: >-
      이제 `/mnt`가 볼륨에 있으니 파일을 다시 생성하세요. 그다음 `tutorial/notebook.yaml`로 파드를 다시 생성하고 몇 초
      기다린 뒤 `/mnt/todo`를 출력하세요.
    prediction:
      question: 이번에는 파일이 남아 있을까요?
      choices:
        - text: 남아 있다
        - text: 또 사라진다
          feedback: 이제 파일은 컨테이너가 아니라 볼륨에 있습니다.
    hints: >-
      `kubectl exec notebook -- sh -c 'echo Buy milk > /mnt/todo'`로 파일을 쓰세요. `kubectl replace --force -f`를
      실행한 뒤 `kubectl exec`로 `cat`을 실행하세요.
    explanation: >-
      파일이 그대로 있습니다. 파드를 삭제해도 PVC는 삭제되지 않으므로 새 파드가 같은 볼륨을 마운트했습니다. 마운트 경로
      아래의 파일만 유지됩니다. 컨테이너가 시작할 때 파일을 쓰고 `sleep`으로 계속 실행되게 할 수도 있습니다: `command:
      [sh, -c, 'echo hi > /mnt/todo; sleep 3600']`.
  reclaim:
    title: PVC 삭제하기
    text: >-
      `notebook` 파드와 `notes` PVC를 이 순서로 삭제하세요. 파드가 사용 중인 PVC는 제거되지 않기 때문입니다.
    prediction:
      question: PV는 어떻게 될까요?
      choices:
        - text: 데이터를 보존한다
          feedback: 그러려면 반환 정책이 `Retain`이어야 합니다.
        - text: 다른 PVC가 쓸 수 있다
          feedback: 사용한 PV는 다른 PVC에 자동으로 제공되지 않습니다.
        - text: 삭제된다
    hints: >-
      `kubectl delete`를 두 번 사용하세요.
    explanation: >-
      반환 정책이 `Delete`였으므로 PV와 데이터도 삭제되었습니다(`kubectl get pv`로 확인). 정책이 `Retain`이면 PV는
      데이터를 유지하고, 관리자가 정리할 때까지 `Released` 상태로 남습니다.
  static:
    title: 관리자가 생성하는 PV
    text: >-
      PV를 직접 생성할 수도 있습니다. 이 튜토리얼이 `photos`라는 PV와 PVC를 생성했습니다. 먼저 매니페스트를 읽으세요.
    prediction:
      question: 둘은 바인딩되었을까요?
      choices:
        - text: 바인딩되었다
          feedback: 이름이 같은 것은 상관없고, 접근 모드가 서로 다릅니다.
        - text: 맞지 않는 것이 있다
    explanation: >-
      PVC는 `Pending` 상태입니다. 클래스가 같고 용량이 충분하며 요청한 접근 모드인 ReadWriteMany(여러 노드)를
      지원하는 PV가 필요합니다. 노드의 디렉터리(`hostPath`)인 이 PV는 `ReadWriteOnce`만 지원합니다.
      `ReadOnlyMany`도 여러 노드를, `ReadWriteOncePod`는 파드 하나만 허용합니다.
  mode:
    title: 접근 모드 맞추기
    text: >-
      `tutorial/photos-pvc.yaml`의 `photos` PVC가 `ReadWriteOnce`인 PV에 바인딩되도록
      변경하세요. PVC의 접근 모드는 불변입니다.
    hints: >-
      `tutorial/photos-pvc.yaml`을 편집하고 `kubectl replace --force -f`를 사용하세요.
    explanation: >-
      PVC가 `Bound` 상태가 되었습니다. 이를 정적 프로비저닝이라고 합니다. 이 PV는 `persistentVolumeReclaimPolicy:
      Retain`이므로 PVC를 삭제해도 데이터가 남습니다. 이 필드는 기존 PV에서도 변경할 수 있습니다.
  challenge:
    title: '직접 해 보기: 파드에 스토리지 제공하기'
    text: >-
      새 `archiver` 파드는 사용하는 PVC가 없어서 `Pending` 상태입니다. 크기가 `2Gi`이고 호스트 경로가 `/srv/vault`인
      `vault` PV를 생성하세요. 그다음 이 PV에 바인딩되도록 PVC를 생성하세요. 예제에서 시작하세요. 문서나
      kubernetes.io에서 `hostPath PersistentVolume` 검색어로 찾을 수 있습니다.
    hints: >-
      kubernetes.io에서는 "Create a PersistentVolume" 절에 PV가, 그다음 절에 PVC가 있습니다. 둘 다 새 파일에 붙여
      넣으세요. PVC 이름은 `kubectl describe pod archiver`로 확인합니다.
    explanation: >-
      PVC가 바인딩되었고 파드가 실행 중입니다. 파드가 스토리지를 기다리면 파드에서 PVC로, 다시 스토리지클래스나 PV로
      따라가세요. PVC가 바인딩되지 않는 이유는 `kubectl describe pvc`로 확인합니다. 공식 문서는 kubernetes.io의
      "Persistent Volumes"입니다.
expectations:
  mounted: notes PVC를 사용하는 notebook 파드
  running: 실행 중인 파드(몇 초 걸립니다)
  deleted: notes PVC 삭제
  reclaimed: PV 삭제(몇 초 걸립니다)
  archive: 파드가 사용하며 vault PV에 바인딩된 PVC
  photos: PV와 접근 모드가 같고 그 PV에 바인딩된 photos PVC
  vault: 크기가 2Gi이고 호스트 경로가 /srv/vault인 vault PV

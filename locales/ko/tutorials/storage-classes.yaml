title: 스토리지클래스
summary: CSI 드라이버용 기본 스토리지클래스를 작성하고, PVC를 확장하고, 보존된 볼륨을 다시 바인딩합니다.
steps:
  drivers:
    title: CSI 드라이버 목록 보기
    text: >-
      스토리지 시스템은 컨테이너 스토리지 인터페이스(CSI) 드라이버로 쿠버네티스에 연결됩니다. 이 임시 클러스터에는
      드라이버가 하나 있습니다.
    explanation: >-
      드라이버 이름은 `disk.csi.example.com`입니다. 드라이버는 파드로 실행되어 볼륨을 생성하고 노드에 마운트합니다.
      CSINode 오브젝트는 해당 노드의 드라이버를 기록합니다. `local-path` 클래스의 프로비저너는 CSI 드라이버가 아니므로
      목록에 없습니다.
  example:
    title: 스토리지클래스 읽기
    text: kubectl로는 스토리지클래스 매니페스트를 만들 수 없으므로 예제에서 시작합니다.
    explanation: >-
      스토리지클래스에는 `spec`이 없습니다. `provisioner`는 드라이버를 지정하고, `reclaimPolicy`는 새 PV마다 복사됩니다.
      `volumeBindingMode`가 기본값인 `Immediate`이면 파드를 기다리지 않고 볼륨을 생성합니다.
  class:
    title: 스토리지클래스 작성하기
    text: >-
      `tutorial/class.yaml`을 수정해 CSI 드라이버용 `durable` 클래스를 생성하세요. PVC를 삭제해도 볼륨의 데이터는 남아야
      합니다. 다른 필드는 그대로 두세요.
    hints: 이름, `disk.csi.example.com` 프로비저너, `Retain` 정책을 지정하고 파일을 적용하세요.
    explanation: >-
      API 서버는 프로비저너가 있는지 확인하지 않습니다. 프로비저너, 반환 정책, 바인딩 모드는 변경할 수 없으므로 실수는
      `kubectl replace --force -f`로 고칩니다.
  default:
    title: 기본 클래스로 지정하기
    text: 어노테이션은 오브젝트에 붙이는 메모입니다. 이 어노테이션은 기본 클래스를 표시합니다.
    prediction:
      question: local-path의 어노테이션은 어떻게 될까요?
      choices:
        - text: 제거된다
          feedback: 한 클래스를 표시해도 다른 클래스는 바뀌지 않습니다.
        - text: 남는다
    explanation: >-
      이제 두 클래스가 모두 기본으로 표시되어 있습니다. `kubectl describe sc`의 `IsDefaultClass`에서 확인하세요.
      `storageClassName`을 생략한 PVC에는 그중 가장 최근에 생성된 클래스가 적용됩니다.
  single:
    title: 기본 클래스를 하나만 남기기
    text: >-
      `local-path`에서 같은 어노테이션을 `false`로 설정하세요. 기존 값을 바꾸려면 `--overwrite`가 필요합니다.
    hints: 이전 명령을 불러와 클래스와 값을 바꾸세요.
    explanation: >-
      이제 `durable`만 기본 클래스입니다. 이미 클래스가 있는 PVC는 그대로이고, 새 PVC도 `local-path`를 이름으로 지정할
      수 있습니다.
  provision:
    title: 볼륨 프로비저닝하기
    text: >-
      이 파일에는 클래스가 없는 PVC와 이를 `/mnt`에 마운트하는 파드가 있습니다. 적용하고 몇 초 뒤 볼륨에 기록하세요.
    explanation: >-
      PVC에 기본 클래스가 적용되었고 드라이버가 `1Gi` 볼륨을 생성했습니다. `kubectl get pv`에서 `durable` 클래스와
      `Retain` 반환 정책을 확인할 수 있습니다.
  larger:
    title: 공간 더 요청하기
    text: 볼륨을 확장하려면 PVC의 요청량을 늘립니다.
    prediction:
      question: 요청이 받아들여질까요?
      choices:
        - text: 바인딩되어 있으므로 허용된다
          feedback: 클래스도 확장을 허용해야 합니다.
        - text: 거부된다
    explanation: >-
      API 서버가 변경을 거부했습니다. PVC가 바인딩되어 있고 클래스에 `allowVolumeExpansion: true`가 있어야 요청량을 늘릴
      수 있습니다.
  expand:
    title: 확장 허용하기
    text: >-
      `durable` 클래스에서 확장을 허용하세요. 이 필드는 변경할 수 있습니다. 그런 다음 `diary` PVC의 요청량을 `2Gi`로
      늘리세요.
    hints: >-
      `kubectl edit sc durable`로 `allowVolumeExpansion`을 바꾸고 패치를 다시 실행하세요.
    explanation: >-
      요청이 받아들여졌습니다. 이제 드라이버의 리사이저가 볼륨을 늘릴 차례이지만, 이 클러스터에는 리사이저가 없으므로
      `kubectl get pvc`의 용량은 여전히 `1Gi`입니다. 늘어난 볼륨은 줄일 수 없습니다.
  release:
    title: PVC 삭제하기
    text: 이름이 `diary`인 파드와 PVC를 삭제한 뒤 PV를 나열하세요.
    prediction:
      question: PV는 어떤 상태가 될까요?
      choices:
        - text: Available
          feedback: 보존된 PV는 다른 PVC에 자동으로 제공되지 않습니다.
        - text: Released
    hints: >-
      `kubectl delete`로 파드부터 삭제하고 `kubectl get pv`를 실행하세요.
    explanation: >-
      PV는 `Released` 상태이며 데이터가 남아 있습니다. `claimRef`에 삭제된 PVC의 고유 ID(UID)가 남아 있으므로 이름이
      같은 새 PVC도 바인딩할 수 없습니다.
  available:
    title: PV를 사용 가능하게 만들기
    text: >-
      패치에서 `null`은 필드를 제거합니다. `$(...)`는 명령의 출력을 삽입하며, 여기서는 하나뿐인 PV의 이름입니다.
    explanation: >-
      PV가 `Available` 상태이므로 조건이 맞는 PVC는 어느 네임스페이스에서든 바인딩하여 데이터를 읽을 수 있습니다.
      `kubectl edit pv`로 `claimRef` 블록을 지워도 됩니다.
  rebind:
    title: PV 다시 바인딩하기
    text: >-
      `tutorial/diary.yaml`로 PVC와 파드를 다시 생성하세요. 몇 초 기다린 뒤 `/mnt/entry`를 출력하세요.
    hints: >-
      `kubectl apply -f`를 실행한 뒤 `kubectl exec`로 `cat`을 실행하세요.
    explanation: >-
      새 PVC가 사용 가능한 PV와 조건이 맞아 데이터가 돌아왔습니다. 특정 PV에 확실히 바인딩하려면 PVC의
      `spec.volumeName`에 그 이름을 지정하세요.
  challenge:
    title: '직접 해 보기: 기본 클래스 바꾸기'
    text: >-
      `local-path`와 프로비저너가 같은 `scratch` 클래스를 생성하세요. 볼륨은 파드에 필요할 때 생성되고 PVC와 함께
      삭제되어야 합니다. 이 클래스를 유일한 기본 클래스로 지정하세요. 예제에서 시작하세요. 문서나 kubernetes.io에서
      `storage classes` 검색어로 찾을 수 있습니다.
    hints: >-
      "Storage Classes" 페이지의 첫 예제를 새 파일에 붙여 넣고, 필요 없는 필드를 지우세요. 프로비저너와 현재 기본
      클래스는 `kubectl get sc`로 확인합니다.
    explanation: >-
      클래스는 어느 프로비저너가 언제 볼륨을 생성할지, PVC가 삭제된 뒤에도 볼륨을 남길지 결정합니다. 공식 문서는
      kubernetes.io의 "Storage Classes"입니다.
expectations:
  durable: CSI 드라이버가 프로비저너인 durable 스토리지클래스
  retain: 데이터를 보존하는 반환 정책
  others: 예제와 같은 바인딩 모드와 확장 설정
  marked: 기본 클래스로 표시된 durable
  single: 유일한 기본 클래스인 durable
  expanded: 2Gi를 요청하는 diary PVC
  available: Available 상태인 PV
  scratch: local-path와 프로비저너가 같은 scratch 스토리지클래스
  lifecycle: 파드를 기다렸다가 생성되고 PVC와 함께 삭제되는 볼륨
  replaced: 유일한 기본 클래스인 scratch

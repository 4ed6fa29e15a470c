title: 잡, 데몬셋, 스테이트풀셋
summary: 파드를 완료될 때까지, 일정에 따라, 모든 노드에서, 또는 고정된 이름으로 실행합니다.
steps:
  job:
    title: 잡 실행하기
    text: >-
      디플로이먼트는 프로그램이 종료될 때마다 다시 시작하지만, 잡은 파드가 한 번 성공할 때까지만 실행합니다. 3까지 세는
      잡을 생성하세요. 명령은 `--` 뒤에 씁니다.
    explanation: >-
      잡 컨트롤러가 파드를 생성했습니다. `sh -c`는 그 안에서 셸 명령 한 줄을 실행합니다. 명령의 종료 코드가 0이면 파드가
      성공하고, 그 밖의 코드이면 실패합니다.
  wait:
    title: 완료될 때까지 기다리기
    text: >-
      `kubectl wait`는 오브젝트의 상태에 특정 컨디션이 나타날 때까지 기다립니다. 잡은 `Complete` 또는 `Failed`
      컨디션으로 끝납니다.
    explanation: >-
      잡이 완료되었고 파드는 `Completed` 상태입니다. 이 파드는 CPU와 메모리를 더 쓰지 않지만 잡을 삭제할 때까지 남아
      있습니다. `--timeout`을 지정하지 않으면 `kubectl wait`는 30초 후에 포기합니다.
  logs:
    title: 결과 읽기
    text: 컨테이너는 종료되었습니다. 컨테이너가 출력한 내용을 확인하세요.
    hints: >-
      `kubectl logs`에 파드 이름이나 `job/tally`를 지정하세요.
    explanation: >-
      파드가 있는 동안에는 로그를 볼 수 있습니다. 잡은 파드를 여러 개 실행할 수도 있습니다. `completions`는 성공해야
      하는 파드 수이고, `parallelism`은 동시에 실행할 파드 수입니다.
  flaky:
    title: 실패하는 잡
    text: 이 잡은 항상 실패합니다. `backoffLimit`은 재시도 횟수입니다.
    prediction:
      question: 잡은 파드를 몇 개 생성할까요?
      choices:
        - text: '1개'
          feedback: >-
            `restartPolicy: Never`에서는 실패한 컨테이너가 재시작되지 않습니다.
        - text: '2개'
          feedback: >-
            `backoffLimit`은 첫 시도를 세지 않습니다.
        - text: '3개'
    explanation: >-
      `kubectl get pods`에 첫 시도와 재시도 두 번, 파드 3개가 보입니다. `restartPolicy: Never`이면 재시도마다 새 파드가
      생기고, `OnFailure`이면 같은 파드에서 컨테이너가 재시작됩니다. `activeDeadlineSeconds`는 재시도를 포함한 잡
      전체의 실행 시간을 제한합니다.
  cronjob:
    title: 일정에 따라 잡 실행하기
    text: 크론잡(줄여서 `cj`)은 일정에 지정된 시각마다 잡을 생성합니다. 5분마다 날짜를 출력하는 크론잡을 생성하세요.
    explanation: >-
      일정은 분, 시, 일, 월, 요일의 다섯 필드입니다. `*`는 모든 값, `*/5`는 5 간격의 값입니다. 셸이 `*`를 확장하지
      않도록 따옴표로 감싸세요. 아래 두 번째 예는 매주 월요일 06:15입니다.
  levels:
    title: 세 단계의 설정
    text: >-
      `tick` 크론잡을 YAML로 출력하고 `spec` 필드가 몇 개인지 세어 보세요.
    hints: >-
      `kubectl get cj`에 `-o yaml`을 사용하세요.
    explanation: >-
      크론잡 안에 잡 템플릿이, 그 안에 파드 템플릿이 있습니다. 가장 바깥 `spec`의 `concurrencyPolicy`는 이전 잡이 아직
      실행 중일 때 적용됩니다. `Allow`는 둘 다 실행하고, `Forbid`는 새 잡을 건너뛰고, `Replace`는 이전 잡을 중지합니다.
      `successfulJobsHistoryLimit`과 `failedJobsHistoryLimit`은 끝난 잡을 몇 개 보관할지 정합니다.
  limits:
    title: 알맞은 단계에 설정하기
    text: 이전 잡이 실행 중이면 새 실행을 건너뛰고, 각 잡은 60초가 지나면 종료되도록 `tick`을 변경하세요.
    hints: >-
      `kubectl edit cj tick`을 실행하세요. `spec`의 `concurrencyPolicy`를 바꾸고 `spec.jobTemplate.spec`에
      `activeDeadlineSeconds`를 추가하세요.
    explanation: >-
      변경 사항은 앞으로 생성되는 잡에만 적용됩니다. 어느 단계에 쓰는지가 중요합니다. 파드에도 `activeDeadlineSeconds`
      필드가 있지만, 그 필드는 잡 전체가 아니라 시도 한 번만 제한합니다.
  trigger:
    title: 지금 실행하기
    text: 크론잡을 테스트하려고 예정 시각까지 기다릴 필요는 없습니다. `--from`은 크론잡의 템플릿으로 잡을 생성합니다.
    explanation: >-
      `kubectl get jobs`를 실행하면 일정에 따라 생성된 잡(이름이 숫자로 끝남)과 함께 표시됩니다. 크론잡을 삭제하지 않고
      일정만 멈추려면 `spec`에 `suspend: true`를 설정하세요.
  daemonsets:
    title: 노드마다 파드 하나
    text: >-
      데몬셋(`ds`)은 로그 수집이나 네트워크 설정 등을 위해 노드마다 파드를 하나씩 실행합니다. `kube-system`의 데몬셋을
      나열하세요.
    hints: >-
      `kubectl get daemonsets`에 `-n`을 사용하세요.
    explanation: >-
      kube-proxy는 노드마다 파드가 하나씩 있고, 새 노드에도 자동으로 생깁니다. `kubectl create daemonset` 명령은
      없습니다. 대신 디플로이먼트 매니페스트에서 `kind`를 바꾸고, 데몬셋에 없는 `replicas`와 `strategy` 필드를
      삭제하세요.
  convert:
    title: 데몬셋 생성하기
    text: >-
      `tutorial/log-agent.yaml`의 디플로이먼트를 데몬셋으로 바꿔 적용하세요. 클러스터의 노드는 3개입니다.
    prediction:
      question: 데몬셋의 파드는 몇 개일까요?
      choices:
        - text: '1개'
          feedback: 데몬셋은 레플리카 수 없이 조건에 맞는 노드마다 실행됩니다.
        - text: '2개'
        - text: '3개'
          feedback: 테인트는 데몬셋의 파드에도 적용됩니다.
    hints: >-
      파일을 `vim`으로 여세요. `kind: DaemonSet`으로 바꾸고, `replicas` 줄에서 `dd`를 눌러 삭제하세요.
    explanation: >-
      `kubectl get pods -o wide`에는 워커 노드마다 하나씩, 파드 2개만 보입니다. 컨트롤 플레인 노드에는 테인트가 있는데
      이 파드 템플릿에는 톨러레이션이 없기 때문입니다. `nodeSelector`로 노드를 더 제한할 수도 있습니다.
  statefulset:
    title: 고유한 이름을 가진 파드
    text: >-
      디플로이먼트의 파드는 서로 대체할 수 있습니다. 스테이트풀셋(`sts`)은 데이터베이스처럼 파드마다 고정된 이름과 전용
      스토리지가 필요할 때 씁니다.
    explanation: >-
      파드가 하나씩 차례로 시작되었고, `volumeClaimTemplates`가 파드마다 PVC를 생성했습니다. `serviceName`은 헤드리스
      서비스(`clusterIP: None`)를 가리키며, 이 서비스가 파드마다 `queue-0.queue` 같은 DNS 이름을 부여합니다. 교체된
      파드도 같은 이름과 같은 PVC를 사용합니다. 파일의 `---`는 오브젝트를 구분합니다.
  shrink:
    title: 스케일 다운하기
    text: >-
      `queue`를 레플리카 1개로 줄인 다음 PVC를 나열하세요.
    prediction:
      question: PVC는 몇 개 남을까요?
      choices:
        - text: '1개'
          feedback: 스케일 다운은 파드만 삭제하고 데이터는 삭제하지 않습니다.
        - text: '3개'
    hints: >-
      `kubectl scale statefulset`에 `--replicas`를 사용한 다음 `kubectl get pvc`를 실행하세요.
    explanation: >-
      번호가 큰 파드부터 삭제되므로 `queue-0`이 남습니다. PVC는 3개 모두 남아 있어서 다시 스케일 업하면 파드가 데이터를
      되찾습니다. 기본 설정에서는 스테이트풀셋을 삭제해도 PVC가 유지됩니다.
  challenge:
    title: '직접 해 보기: 야간 잡'
    text: >-
      매일 02:30에 `busybox` 이미지에서 `date`를 실행하는 `sweep` 크론잡을 생성하세요. `sweep-now` 잡으로 테스트하고, 이
      잡은 완료되어야 합니다. 또한 `tick`을 삭제하지 말고 일정만 멈추세요.
    explanation: >-
      워크로드는 파드의 용도에 따라 고릅니다. 서로 대체할 수 있는 레플리카에는 디플로이먼트, 고정된 이름과 스토리지에는
      스테이트풀셋, 노드마다 하나씩이면 데몬셋, 끝이 있는 작업에는 잡이나 크론잡을 사용합니다. 공식 문서는
      kubernetes.io의 "Workload Management"입니다.
expectations:
  job: tally 잡
  flaky: flaky 잡
  failed: 잡이 재시도를 모두 사용함(약 40초 소요)
  cronjob: tick 크론잡
  forbid: 새 실행을 건너뛰는 동시성 정책
  deadline: 잡의 spec에 60초 제한 시간
  manual: 크론잡으로 생성한 tick-now 잡
  daemonset: log-agent 데몬셋
  statefulset: 레플리카가 3개인 queue 스테이트풀셋
  ready: 준비된 파드 3개(최대 1분 소요)
  one: 레플리카가 1개인 queue 스테이트풀셋
  nightly: 매일 02:30에 실행되는 sweep 크론잡
  command: sweep이 busybox 이미지에서 date 실행
  suspended: tick 크론잡의 일정 일시 중지
  tested: 크론잡으로 생성한 sweep-now 잡
  complete: sweep-now 잡 완료(실패하면 삭제하고 다시 생성하세요)

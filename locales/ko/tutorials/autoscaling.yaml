title: 리소스 사용량, 오토스케일링, 쿼터
summary: CPU와 메모리를 측정하고, 부하에 따라 디플로이먼트를 스케일링하고, 네임스페이스의 요청량을 제한합니다.
steps:
  pods:
    title: 사용량 측정하기
    text: >-
      metrics-server 애드온은 현재 CPU와 메모리 사용량을 수집합니다. `kubectl top nodes`로 출력해 보세요. `kubectl top
      pod`에는 `-n`, `-A`, `-l`과 `--sort-by=cpu` 또는 `--sort-by=memory`도 쓸 수 있습니다. `kube-system`에서 메모리를
      가장 많이 쓰는 파드를 찾으세요.
    hints: >-
      `-n kube-system`과 `--sort-by=memory`를 함께 사용하세요.
    explanation: >-
      사용량이 가장 많은 API 서버가 맨 위에 있습니다. 요청량이 아니라 측정값이며, `1000m`이 CPU 1개입니다.
      `--containers`는 컨테이너별로 보여 줍니다. 이름만 저장하려면 `--no-headers`를 추가하고, `| head -1`로 첫 줄만, `|
      awk '{print $1}' > FILE`로 첫 열만 남기세요. `-A`를 쓰면 이름은 두 번째 열에 있습니다.
  autoscale:
    title: 오토스케일러 생성하기
    text: >-
      HorizontalPodAutoscaler(HPA)는 사용량에 따라 워크로드의 레플리카 수를 조정합니다. `surge` 네임스페이스의 `render`
      디플로이먼트에 HPA를 생성하세요.
    explanation: >-
      HPA 컨트롤러는 파드의 평균 CPU 사용률이 50% 근처에 머물도록 15초마다 레플리카 수를 1개에서 4개 사이로 정합니다.
  unknown:
    title: 무엇의 50%일까요?
    text: >-
      `kubectl get hpa -n surge`에는 사용률이 `<unknown>`으로 나옵니다. HPA의 이벤트에서 원인을 찾으세요. 새 파드이므로
      1분쯤은 `no metrics returned`만 나옵니다. 원인이 바뀔 때까지 명령을 반복하세요.
    hints: >-
      `kubectl describe hpa`에 `-n surge`를 사용하세요.
    explanation: >-
      원인은 `missing request for cpu`입니다. 사용률은 파드의 CPU 요청량에 대한 백분율이므로 파드나 각 컨테이너에
      요청량이 있어야 합니다. 없으면 HPA는 부하에 반응하지 못합니다.
  request:
    title: 요청량과 상한 설정하기
    text: >-
      요청량은 리소스를 예약하고, 상한은 사용량을 제한합니다. `render`에 CPU 요청량 `100m`과 CPU 상한 `300m`을
      설정하세요. `--limits` 플래그의 형식은 `--requests`와 같습니다.
    hints: >-
      `kubectl set resources`에 `--requests=cpu=100m`과 `--limits`를 사용하세요.
    explanation: >-
      이제 목표는 파드당 `50m`입니다. CPU 상한에 도달한 컨테이너는 느려지고, 메모리 상한을 넘은 컨테이너는 `OOMKilled`로
      종료됩니다. 여러 리소스는 `cpu=100m,memory=64Mi`처럼 쉼표로 구분하고, 컨테이너 하나만 선택하려면 `-c NAME`을
      사용합니다.
  load:
    title: 부하 주기
    text: >-
      `surge`의 `load` 디플로이먼트는 `render`에 계속 요청을 보내지만 지금은 레플리카가 없습니다. 1개로 늘린 다음
      `kubectl get hpa -n surge`를 지켜보세요.
    hints: >-
      `kubectl scale`에 `--replicas=1`을 사용하세요.
    explanation: >-
      HPA는 레플리카 수에 현재 사용률과 목표의 비율을 곱합니다. 파드 1개가 300%라면 6개가 필요하지만 최댓값은 4입니다.
      HPA가 값을 덮어쓰므로 이제 `render`를 직접 스케일링하지 마세요.
  calm:
    title: 부하 없애기
    text: 부하를 멈추세요. HPA를 몇 번 확인한 다음 건너뛰기를 사용하세요.
    prediction:
      question: render는 언제 줄어들까요?
      choices:
        - text: 늘어날 때만큼 빨리
          feedback: 즉시 이루어지는 것은 스케일 업뿐입니다.
        - text: 몇 분 뒤에
    hints: >-
      `load`의 레플리카를 0개로 줄이세요.
    explanation: >-
      부하가 잠깐 멈췄다고 파드를 없애지 않도록 HPA는 5분을 기다렸습니다. 이를 안정화 윈도우라고 합니다.
  window:
    title: 안정화 윈도우 줄이기
    text: >-
      `kubectl autoscale`에는 이 윈도우를 위한 플래그가 없습니다. `surge`의 `render` HPA를 편집해
      `spec.behavior.scaleDown.stabilizationWindowSeconds`를 60으로 설정하세요.
    hints: >-
      `kubectl edit hpa render -n surge`를 실행하세요. `spec:` 아래에 세 필드를 한 줄씩, 두 칸씩 더 들여 써서
      추가하세요.
    explanation: >-
      이제 HPA는 사용량이 1분 동안 낮으면 파드를 줄입니다. `scaleUp`에도 같은 필드가 있으며 기본값은 0입니다. 한 번에
      늘리거나 줄일 파드 수를 제한하는 `behavior`의 나머지 필드는 API 서버가 채웠습니다.
  quota:
    title: 네임스페이스 제한하기
    text: >-
      리소스쿼터는 네임스페이스의 총량을 제한합니다. `surge`의 파드를 최대 10개로, CPU 요청량의 합을 최대 1개로
      제한하세요.
    explanation: >-
      `kubectl describe quota -n surge`는 현재 총량과 쿼터를 비교해 보여 줍니다. `requests.memory`, `limits.cpu`,
      `limits.memory` 같은 키도 있습니다. 쿼터는 파드를 생성할 때 검사하므로 실행 중인 파드에는 영향이 없습니다.
  refused:
    title: 요청량이 없는 파드
    text: 쿼터에는 여유가 충분합니다. `surge`에서 `nginx` 이미지로 파드를 실행하세요.
    prediction:
      question: 파드가 생성될까요?
      choices:
        - text: 여유가 있으므로 생성된다
          feedback: 쿼터는 CPU 요청이 없는 파드를 계산할 수 없습니다.
        - text: 생성되지만 Pending이다
          feedback: 쿼터는 스케줄러보다 먼저 API 서버가 적용합니다.
        - text: 거부된다
    hints: >-
      `kubectl run`에 아무 이름과 `--image`, `-n`을 지정하세요.
    explanation: >-
      쿼터가 CPU나 메모리를 제한하면 새 컨테이너는 모두 그 리소스가 얼마나 필요한지 명시해야 합니다. 디플로이먼트의 파드가
      쿼터 때문에 거부되면 kubectl은 오류를 출력하지 않습니다. 파드가 생기지 않고, `kubectl events`에 레플리카셋의
      `FailedCreate`가 나타납니다.
  defaults:
    title: 기본값 설정하기
    text: 리밋레인지는 네임스페이스의 각 컨테이너에 기본값과 허용 범위를 설정합니다.
    explanation: >-
      아무것도 설정하지 않은 새 컨테이너는 `defaultRequest`를 요청량으로, `default`를 상한으로 받으므로 이제 같은
      `kubectl run`이 성공합니다. 상한이 `max`보다 큰 컨테이너는 거부됩니다.
  challenge:
    title: '직접 해 보기: 디플로이먼트 오토스케일링'
    text: >-
      `surge`의 `thumbs` 디플로이먼트가 목표 CPU 사용률 80%로 레플리카 2개에서 5개 사이에서 오토스케일링되게 하세요. 이
      목표는 파드당 `40m`에 해당해야 합니다.
    explanation: >-
      요청량 `50m`의 80%가 `40m`입니다. 요청량은 이 모든 기능의 기준입니다. 스케줄러는 요청량을 예약하고, 쿼터는
      합산하고, HPA는 사용량과 비교합니다. 공식 문서는 kubernetes.io의 "HorizontalPodAutoscaler Walkthrough"입니다.
expectations:
  hpa: 레플리카 1~4개, 목표 50%인 render HPA
  request: render 디플로이먼트의 CPU 요청량 100m
  limit: render 디플로이먼트의 CPU 상한 300m
  load: 레플리카가 1개인 load 디플로이먼트
  grown: HPA가 render를 4개로 늘림(최대 2분 소요)
  stopped: 실행 중인 load 파드 없음
  shrunk: HPA가 render를 1개로 줄임(몇 분 소요)
  quota: 파드 10개, CPU 요청량 1개로 제한하는 budget 리소스쿼터
  defaults: surge의 defaults 리밋레인지
  scaler: 레플리카 2~5개, CPU 목표 80%인 thumbs의 HPA 하나
  base: 80%가 40m이 되게 하는 thumbs의 리소스 설정
  window: 스케일 다운 윈도우가 60초인 render HPA

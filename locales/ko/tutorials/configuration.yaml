title: 컨피그맵과 시크릿
summary: 설정과 비밀번호를 이미지 밖에 두고, 환경 변수나 파일로 컨테이너에 전달합니다.
steps:
  configmap:
    title: 컨피그맵 생성하기
    text: >-
      같은 이미지를 모든 환경에서 실행하려면 설정을 따로 저장해야 합니다. 컨피그맵은 설정을 키와 값으로 보관합니다.
      `COLOR` 키가 있는 컨피그맵을 생성하세요.
    explanation: >-
      키가 더 필요하면 `--from-literal`을 반복하고, 파일 전체를 키 하나에 저장하려면 `--from-file=키=파일`을 사용하세요.
      컨피그맵은 같은 네임스페이스의 파드가 참조하기 전에는 아무 효과가 없습니다.
  env:
    title: 환경 변수로 전달하기
    text: >-
      이 튜토리얼은 `portal` 디플로이먼트를 시작했습니다. 컨피그맵의 각 키를 컨테이너의 환경 변수로 추가하세요.
    explanation: >-
      컨테이너에 `valueFrom.configMapKeyRef`가 있는 `env` 항목이 생겼습니다. 이 항목은 값을 복사하지 않고 키를
      참조합니다. 파드 템플릿이 바뀌었으므로 디플로이먼트가 파드를 교체했습니다. 일부 키만 추가하려면 `--keys=키`를
      사용합니다. `log-level` 키는 `LOG_LEVEL` 변수가 됩니다.
  printenv:
    title: 변수 확인하기
    text: >-
      `printenv 이름`은 변수를 출력합니다. 컨테이너에서 `COLOR`를 출력하세요. 파드 이름 대신 `deploy/portal`이라고 쓰면
      kubectl이 파드 하나를 골라 줍니다.
    hints: >-
      `kubectl exec deploy/portal --` 뒤에 명령을 쓰세요.
    explanation: >-
      값은 `blue`입니다. kubelet이 컨테이너를 시작할 때 컨피그맵을 읽었습니다. 애플리케이션에는 평범한 환경 변수로
      보이므로 쿠버네티스를 알 필요가 없습니다.
  change:
    title: 컨피그맵 변경하기
    text: 컨피그맵(줄여서 `cm`)의 `data` 아래에 있는 `COLOR`를 `green`으로 바꾸세요. 그다음 변수를 다시 출력하세요.
    prediction:
      question: 컨테이너는 어떤 값을 출력할까요?
      choices:
        - text: blue
        - text: green
          feedback: 실행 중인 프로세스는 새 환경 변수를 받지 못합니다.
    hints: >-
      `kubectl edit cm portal-settings`는 컨피그맵을 vim으로 엽니다. `kubectl patch`를 사용해도 됩니다.
    explanation: >-
      컨테이너의 값은 여전히 `blue`입니다. 환경 변수는 컨테이너가 시작될 때 한 번만 설정되고, 컨피그맵을 변경해도
      아무것도 재시작되지 않습니다.
  restart:
    title: 파드 재시작하기
    text: 새 값을 애플리케이션에 반영하세요. 파드를 교체하고 몇 초 기다린 뒤 변수를 다시 출력하세요.
    hints: >-
      `kubectl rollout restart`는 디플로이먼트의 파드를 교체합니다.
    explanation: >-
      새 컨테이너의 값은 `green`입니다. `rollout restart`는 롤링 업데이트로 파드를 교체합니다. 환경 변수를 제공하는
      컨피그맵이나 시크릿을 변경한 뒤에 사용하세요.
  secret:
    title: 시크릿 생성하기
    text: >-
      시크릿은 컨피그맵과 비슷하지만 비밀번호, 토큰, 키를 위한 것입니다. `generic` 타입에는 임의의 키와 값을 저장할
      수 있습니다.
    explanation: >-
      시크릿은 별도의 타입이므로 사용자에게 컨피그맵만 읽게 하고 시크릿은 읽지 못하게 할 수 있습니다. `kubectl describe
      secret`은 값의 크기만 표시하고, `-o yaml`은 값을 base64 텍스트로 인코딩해 표시합니다. `kubectl set env`는
      `--from=secret/이름`으로 시크릿을 읽습니다.
  decode:
    title: 시크릿 디코딩하기
    text: >-
      `db-login` 시크릿의 `data` 아래에 있는 `password` 키를 추출하고, `| base64 -d`를 붙여 디코딩하세요.
    hints: >-
      `-o jsonpath='{.data.password}'`를 사용하세요.
    explanation: >-
      비밀번호 끝에 줄 바꿈이 없어서 프롬프트 바로 앞에 표시됩니다. base64는 암호화가 아니라 인코딩입니다. 시크릿을
      읽을 권한이 있으면 누구나 값을 읽을 수 있습니다.
  references:
    title: 매니페스트의 환경 변수
    text: >-
      매니페스트에서는 컨피그맵이나 시크릿의 모든 키, 또는 키 하나를 변수로 가져올 수 있습니다. 예제를 읽고 적용한 뒤,
      몇 초 기다렸다가 변수를 출력하세요.
    explanation: >-
      `envFrom`은 키마다 같은 이름의 변수(여기서는 `COLOR`)를 만듭니다. `valueFrom`이 있는 `env` 항목은 키 하나를
      가져오며 다른 이름을 붙일 수 있습니다. 오브젝트 종류가 반대이면 `secretRef`나 `configMapKeyRef`를 씁니다.
  manifest:
    title: 변수 대신 파일
    text: >-
      컨피그맵이나 시크릿은 컨테이너에 파일로 제공할 수도 있습니다. 이때는 매니페스트가 필요합니다. 예제를 읽어
      보세요.
    explanation: >-
      두 부분이 필요합니다. `volumes`는 시크릿의 내용을 담은 `login` 볼륨을 정의합니다. `volumeMounts`는 그
      이름을 참조해 볼륨을 컨테이너의 `/etc/db`에 마운트합니다. `settings` 볼륨은 컨피그맵을 같은 방식으로 제공합니다.
  mount:
    title: 마운트된 파일 읽기
    text: >-
      `tutorial/db-client.yaml`로 `db-client` 파드를 생성하고 시작될 때까지 몇 초 기다리세요. 그다음 컨테이너에
      마운트된 파일에서 비밀번호를 출력하세요.
    hints: >-
      `tutorial/db-client.yaml`을 적용하세요. 파일은 `/etc/db/password`입니다.
    explanation: >-
      각 키가 디코딩된 값을 담은 파일이 되었습니다. 환경 변수와 달리 이 파일은 시크릿이나 컨피그맵을 변경하고 1분쯤
      지나면 재시작 없이 갱신됩니다. 파일 권한은 `secretName` 옆에 `defaultMode: 0400`처럼 지정하고, 읽기 전용 마운트는
      `mountPath` 옆에 `readOnly: true`로 지정합니다.
  file:
    title: 설정 파일 바꾸기
    text: >-
      `kiosk` 컨피그맵에는 NGINX의 설정 파일이 있습니다. 그 안의 `ssl_protocols` 지시어(설정)는 HTTPS의 암호화인 TLS의
      허용 버전입니다. `TLSv1.3`만 남기고 `kind` 아래에 `immutable: true`를 추가하세요. 그다음 디플로이먼트를 재시작하고
      TLS 1.2 이하로 연결해 보세요.
    explanation: >-
      의도한 대로 연결에 실패했습니다. NGINX는 시작할 때만 파일을 읽으므로 재시작이 필요했습니다. `-k`는 모든 인증서를
      허용하며, `--tlsv1.3`으로는 연결됩니다. 불변(immutable) 컨피그맵의 데이터는 바꿀 수 없으므로 과제에서는 이 필드를
      마지막에 설정하세요. 고치려면 파일로 저장해 편집한 뒤 `kubectl replace --force -f`를 사용합니다.
  challenge:
    title: '직접 해 보기: 애플리케이션에 시크릿 전달하기'
    text: >-
      키가 `TOKEN`이고 값이 `abc123`인 `portal-api` 시크릿을 생성하세요. `portal` 디플로이먼트가 이
      시크릿에서 `TOKEN` 환경 변수를 가져오게 한 다음, 컨테이너에서 그 변수를 출력하세요.
    explanation: >-
      새 파드에 값이 전달되었습니다. 나중에 시크릿을 변경하면 파드를 다시 재시작해야 합니다. 변수가 존재하지 않는
      시크릿이나 키를 참조하면 파드는 시작되지 않고 `CreateContainerConfigError` 상태가 됩니다. 공식 문서는
      kubernetes.io의 "Configure a Pod to Use a ConfigMap"입니다.
expectations:
  blue: COLOR=blue인 portal-settings 컨피그맵
  env: 컨피그맵의 변수를 사용하는 portal 디플로이먼트
  available: 준비된 새 파드(몇 초 걸립니다)
  green: COLOR=green인 portal-settings 컨피그맵
  secret: password=tulip42인 db-login 시크릿
  client: db-client 파드 생성
  token: TOKEN=abc123인 portal-api 시크릿
  reference: 시크릿의 TOKEN을 사용하는 portal 디플로이먼트
  protocols: kiosk 컨피그맵의 ssl_protocols에 TLSv1.3만 있음
  immutable: kiosk 컨피그맵이 불변임

title: Kustomize로 매니페스트 커스터마이징하기
summary: 베이스, 오버레이, 패치로 매니페스트 한 벌을 여러 환경에 배포합니다.
steps:
  base:
    title: kustomization 읽기
    text: >-
      Kustomize는 kubectl에 내장되어 있으며 템플릿 없이 일반 매니페스트를 수정합니다. 동작은 `kustomization.yaml` 파일로
      제어합니다.
    explanation: >-
      `resources`는 포함할 매니페스트의 목록이며, 디렉터리의 다른 파일은 무시됩니다. `configMapGenerator`는 `literals`의
      키와 값으로 컨피그맵을 만듭니다. 이렇게 모든 환경의 공통 부분을 담은 디렉터리를 베이스라고 합니다.
  build:
    title: 빌드하기
    text: >-
      `kubectl kustomize`는 디렉터리를 받아 결과 매니페스트를 출력합니다. 파일이나 클러스터는 바꾸지 않습니다.
    explanation: >-
      출력에는 컨피그맵, 서비스, 디플로이먼트가 있습니다. 컨피그맵 이름 끝에는 내용의 해시가 붙고, Kustomize는
      디플로이먼트의 `envFrom`에도 같은 이름을 넣었습니다. `envFrom`은 컨피그맵의 모든 키를 컨테이너에 환경 변수로
      전달합니다.
  overlay:
    title: 오버레이 읽기
    text: >-
      오버레이는 베이스를 포함하고 한 환경에서 달라지는 부분만 적은 kustomization입니다. `tutorial/wiki/dev`의
      오버레이를 읽어 보세요.
    hints: 그 디렉터리의 `kustomization.yaml`을 `cat`으로 출력하세요.
    explanation: >-
      `resources`의 경로는 이 파일 기준의 상대 경로입니다. `namespace`, `namePrefix`, `labels`는 모든 오브젝트에
      적용되고, `includeTemplates`는 파드에도 레이블을 붙입니다. `replicas`는 베이스에서의 이름으로 워크로드를
      선택합니다. `images`는 컨테이너 이름이 아니라 이미지 이름으로 선택합니다.
  preview:
    title: 오버레이 미리 보기
    text: 오버레이를 적용하지 말고 빌드만 하세요.
    prediction:
      question: 디플로이먼트의 이름은 무엇일까요?
      choices:
        - text: wiki
          feedback: 오버레이의 `namePrefix`는 베이스의 오브젝트에 적용됩니다.
        - text: dev-wiki
        - text: wiki-dev
          feedback: 그것은 `nameSuffix`의 결과입니다.
    hints: >-
      `kubectl kustomize`에 오버레이 디렉터리를 지정하세요.
    explanation: >-
      디플로이먼트는 `dev-wiki`이고 이미지는 `nginx:1.28`입니다. 오류가 나지 않는 실수도 있으므로 오버레이는 항상 미리
      확인하세요. 예를 들어 아무것에도 맞지 않는 `images` 항목은 무시됩니다.
  apply:
    title: 오버레이 적용하기
    text: >-
      `-f` 대신 `-k`를 쓰면 kubectl이 디렉터리를 빌드해 그 결과를 적용합니다.
    explanation: >-
      오브젝트는 `wiki-dev`에 있습니다. `namespace` 필드는 네임스페이스를 생성하지 않으므로 튜토리얼이 미리 만들어
      두었습니다. Helm과 달리 Kustomize는 클러스터에 릴리스나 이력을 남기지 않습니다. `kubectl diff -k`는 적용 시 바뀔
      내용을 보여 주고, `kubectl delete -k`는 오브젝트를 삭제합니다.
  replicas:
    title: 오버레이 변경하기
    text: >-
      dev 환경에서 레플리카 2개를 실행하세요. 다음 적용 때 되돌려지지 않도록 오버레이에서 변경하세요. 파일은
      `tutorial/wiki/dev/kustomization.yaml`입니다.
    hints: >-
      `tutorial/wiki/dev/kustomization.yaml`의 `count`를 바꾸고 디렉터리를 다시 적용하세요.
    explanation: 디플로이먼트만 `configured`로 표시됩니다. 베이스는 그대로이므로 다른 환경에는 영향이 없습니다.
  generator:
    title: 설정 변경하기
    text: >-
      베이스에서 `THEME`을 `dark`로 바꾸고 dev 오버레이를 적용하세요. 보통은 컨피그맵을 바꿔도 아무것도 재시작되지
      않습니다. 파일은 `tutorial/wiki/base/kustomization.yaml`입니다.
    prediction:
      question: 파드는 어떤 값을 갖게 될까요?
      choices:
        - text: light
          feedback: 제너레이터는 기존 컨피그맵을 수정하지 않습니다.
        - text: dark
    hints: >-
      `tutorial/wiki/base/kustomization.yaml`의 `literals`를 편집하세요. 베이스가 아니라 `tutorial/wiki/dev`를
      적용하세요.
    explanation: >-
      내용이 바뀌면 해시도 바뀌므로 새 컨피그맵이 생성되었습니다. 그 이름이 파드 템플릿에 들어 있어서 디플로이먼트가
      파드를 교체합니다. `apply`는 오브젝트를 삭제하지 않으므로 이전 컨피그맵은 남습니다.
  merge:
    title: 오버레이에서 컨피그맵 확장하기
    text: >-
      dev에만 `LOG_LEVEL=debug`를 추가하세요. `tutorial/wiki/dev/kustomization.yaml`에 베이스와 이름이 같고
      `behavior: merge`가 있는 `configMapGenerator`를 작성한 뒤 오버레이를 적용하세요.
    hints: >-
      항목의 필드는 `name: wiki-settings`, `behavior: merge`, `literals: [LOG_LEVEL=debug]` 세 개입니다.
    explanation: >-
      새 컨피그맵에는 베이스의 `THEME`과 오버레이의 `LOG_LEVEL`이 있습니다. `behavior: replace`는 베이스의 키를 버립니다.
      `behavior`가 없으면 베이스에 같은 이름의 컨피그맵이 있으므로 빌드가 실패합니다.
  patch:
    title: 패치 읽기
    text: 그 밖의 변경에는 패치를 작성합니다. 패치는 Kustomize가 베이스의 오브젝트에 병합하는 부분 매니페스트입니다.
    explanation: >-
      종류와 이름(베이스에서의 이름)으로 오브젝트를 선택하고, 컨테이너 이름으로 리스트의 항목을 선택합니다. 패치에 없는
      필드는 유지됩니다. 패치는 kustomization의 `patches` 아래에 `- path: memory.yaml`로 적어야 효과가 있습니다.
  patched:
    title: 패치 사용하기
    text: >-
      dev 오버레이에 `memory.yaml` 패치를 추가하고 적용하세요. 파일은
      `tutorial/wiki/dev/kustomization.yaml`입니다.
    hints: >-
      오버레이의 `kustomization.yaml`에 `patches:` 줄을 추가하고 그 아래에 `- path: memory.yaml`을 적으세요.
    explanation: >-
      컨테이너에는 패치의 상한이 추가되었고 베이스의 요청량도 그대로 있습니다.
  operation:
    title: 필드 하나 패치하기
    text: >-
      패치는 `target`을 지정하고 JSON 패치 연산을 나열할 수도 있습니다. 이 항목을 읽고
      `tutorial/wiki/dev/kustomization.yaml`의 `patches`에 추가한 뒤 오버레이를 적용하세요.
    explanation: >-
      `target`은 베이스에서의 이름으로 오브젝트를 선택합니다. 연산의 `path`는 필드 하나를 가리키며, 리스트 항목은
      `/spec/ports/0/port`처럼 번호로 씁니다. `add`는 필드가 있든 없든 값을 설정하고, `remove`는 필드를 삭제합니다.
  selectors:
    title: 오버레이 고장 내기
    text: >-
      dev 오버레이에서 `includeTemplates`를 셀렉터에도 레이블을 추가하는 `includeSelectors`로 바꾸고 적용하세요. 파일은
      `tutorial/wiki/dev/kustomization.yaml`입니다.
    prediction:
      question: 디플로이먼트는 어떻게 될까요?
      choices:
        - text: 새 파드를 롤아웃한다
          feedback: 셀렉터가 바뀌면 기존 레플리카셋이 고아가 됩니다.
        - text: 변경이 거부된다
    hints: 오버레이의 `kustomization.yaml`을 편집하고 `kubectl apply -k`를 다시 실행하세요.
    explanation: >-
      기존 디플로이먼트의 셀렉터는 바꿀 수 없습니다. 예전 필드인 `commonLabels`도 같은 오류를 일으킵니다. 그런데
      서비스는 `configured`로 표시되었습니다. kubectl은 오브젝트를 하나씩 적용하므로 오류가 나면 일부만 변경될 수
      있습니다.
  challenge:
    title: '직접 해 보기: 오버레이 작성하기'
    text: >-
      베이스로 `tutorial/wiki/prod` 오버레이를 만들어 적용하세요. 기존 네임스페이스 `wiki-prod`, 이름 접두사 `prod-`,
      레플리카 3개, `nginx:1.29` 이미지를 사용하세요. 이 설정을 베이스에 넣지 마세요. 디렉터리는 `mkdir`로 만듭니다.
    explanation: >-
      이제 두 환경이 베이스 하나에서 만들어지고, 베이스의 변경은 다음 적용 때 각 환경에 반영됩니다. 일반 매니페스트를
      조정할 때는 Kustomize를, 차트로 배포되는 소프트웨어에는 Helm을 사용하세요. 공식 문서는 kubernetes.io의
      "Declarative Management of Kubernetes Objects Using Kustomize"입니다.
expectations:
  applied: wiki-dev의 dev-wiki 디플로이먼트
  count: dev 오버레이가 레플리카 2개인 디플로이먼트를 빌드
  scaled: 클러스터의 dev-wiki 디플로이먼트에 레플리카 2개
  dark: wiki-dev에 새로 생성된 THEME=dark 컨피그맵
  listed: dev 오버레이가 메모리 상한이 있는 디플로이먼트를 빌드
  limit: 클러스터의 dev-wiki 디플로이먼트에 메모리 상한
  overlay: 베이스를 포함하는 tutorial/wiki/prod의 올바른 kustomization
  names: 오버레이가 wiki-prod 네임스페이스와 prod- 접두사 설정
  settings: 오버레이가 레플리카 3개와 nginx:1.29 이미지 설정
  base: 베이스에 프로덕션 설정이 없고 nginx:1.27 유지
  deployed: 오버레이를 클러스터에 적용
  merged: dev 오버레이에 behavior가 merge인 configMapGenerator
  debug: wiki-dev에 THEME과 LOG_LEVEL=debug가 있는 컨피그맵
  operation: dev 오버레이가 NodePort 타입의 서비스를 빌드
  exposed: 클러스터의 dev-wiki 서비스가 NodePort 타입

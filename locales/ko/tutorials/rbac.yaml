title: RBAC 접근 제어
summary: 롤과 바인딩으로 사용자와 서비스어카운트에 권한을 부여하고 테스트합니다.
steps:
  forbidden:
    title: 다른 사용자로 요청하기
    text: >-
      API 서버는 요청을 누가 보냈는지 확인하고(인증), 허용되는지 판단합니다(인가). 지금은 kubectl의 자격 증명 파일인
      kubeconfig에 따라 관리자이므로 `--as`로 다른 사용자로서 요청할 수 있습니다. `mia`로 `studio`의 파드를 나열해
      보세요.
    explanation: >-
      역할 기반 접근 제어(RBAC)에서는 규칙이 허용하지 않는 모든 것이 금지됩니다. 오류에는 규칙에 필요한 정보가 모두
      있습니다. 사용자, 동사(`list`), 리소스(`pods`), API 그룹, 네임스페이스입니다. 리소스는 오브젝트의 타입이고, API
      그룹은 관련된 타입의 묶음입니다. 파드는 코어 그룹(`""`)에, 디플로이먼트는 `apps`에 속합니다.
  role:
    title: 롤 생성하기
    text: 롤은 한 네임스페이스 안의 권한 집합입니다. 각 규칙은 특정 리소스에 특정 동사를 허용합니다.
    explanation: >-
      `get`은 오브젝트 하나를 이름으로 읽고, `list`는 한 타입의 오브젝트를 모두 읽습니다. 그 밖에 `watch`, `create`,
      `update`, `patch`, `delete`를 자주 사용합니다. 롤에는 사용자가 없으므로 mia에게는 아직 권한이 없습니다.
  bind:
    title: 롤을 사용자에게 바인딩하기
    text: >-
      롤바인딩은 롤을 사용자, 그룹, 서비스어카운트(파드 안 프로그램의 신원)에 부여합니다. 이들을 주체(subject)라고
      합니다.
    explanation: >-
      권한은 즉시 적용됩니다. 클러스터 관리자는 없는 사용자나 롤도 바인딩할 수 있으므로 오타가 있어도 오류가
      나지 않습니다. 항상 결과를 테스트하세요.
  allowed:
    title: 다시 시도하기
    text: 다시 `mia`로 `studio`의 파드를 나열하세요.
    prediction:
      question: 이제 mia는 어디의 파드를 나열할 수 있을까요?
      choices:
        - text: 아직 없다
          feedback: 바인딩은 즉시 적용됩니다.
        - text: studio에서만
        - text: 모든 네임스페이스
          feedback: 그러려면 클러스터롤바인딩이 필요합니다.
    hints: >-
      `-n studio`와 `--as=mia`를 사용하세요.
    explanation: >-
      이제 mia가 `gallery` 파드를 조회할 수 있습니다. 롤바인딩은 자신의 네임스페이스에만 적용되므로 `-n studio`가
      없는 요청은 여전히 금지됩니다.
  cani:
    title: 안전하게 권한 테스트하기
    text: >-
      `kubectl auth can-i`는 작업을 수행하지 않고 권한만 확인합니다. mia가 파드를 삭제할 수 있는지 확인하세요.
    explanation: >-
      롤에 `get`과 `list`만 있으므로 결과는 `no`입니다. RBAC에는 거부 규칙이 없고, 사용자의 권한은 모든 바인딩의
      합입니다. 전체 권한은 `kubectl auth can-i --list`로 확인합니다.
  rules:
    title: 롤에 규칙 추가하기
    text: >-
      `kubectl create role`은 모든 리소스에 같은 동사를 부여합니다. 동사를 다르게 하려면 롤을 편집합니다. `studio`의
      `pod-reader`에 규칙 두 개를 추가하세요. `pods/log`에는 `get`만, `apps` API 그룹의 `deployments`에는 `patch`만
      허용합니다.
    hints: >-
      `kubectl edit role pod-reader -n studio`를 실행하세요. `rules`의 각 항목에는 `apiGroups`, `resources`, `verbs`가
      있습니다. 기존 항목을 두 번 복사하세요.
    explanation: >-
      규칙은 나열된 모든 리소스에 나열된 모든 동사를 허용합니다. `pods/log`는 `pods/exec`, `deployments/scale`처럼
      권한이 따로 있는 오브젝트의 일부인 하위 리소스(subresource)입니다. `kubectl auth can-i get pods
      --subresource=log`로 테스트합니다. `kubectl api-resources`의 APIVERSION은 그룹으로 시작하며, `v1`만 있으면 코어
      그룹입니다.
  clusterrole:
    title: 클러스터롤 생성하기
    text: >-
      노드는 네임스페이스에 속하지 않으므로 롤로는 권한을 줄 수 없고 클러스터롤이 필요합니다. `nodes`에 `list`를
      허용하는 `node-lister` 클러스터롤을 생성하세요.
    hints: >-
      `kubectl create clusterrole`의 플래그는 `kubectl create role`과 같습니다.
    explanation: >-
      클러스터롤의 규칙은 롤과 같지만 네임스페이스가 없습니다. 모든 클러스터에는 `view`, `edit`, `cluster-admin`
      같은 기본 클러스터롤이 있습니다.
  clusterbind:
    title: 클러스터 전체에 부여하기
    text: >-
      클러스터롤바인딩은 클러스터 전체에서 클러스터롤을 부여합니다. mia에게 `node-lister`를 부여하는 `mia-nodes`를
      생성하세요. 롤은 `--clusterrole` 플래그로 지정합니다.
    hints: >-
      `kubectl create clusterrolebinding`에 `--clusterrole`과 `--user`를 사용하세요.
    explanation: >-
      이제 `kubectl get nodes --as=mia`가 성공합니다. 범위는 바인딩이 결정합니다. 클러스터롤을 롤바인딩에 사용하면
      규칙은 그 롤바인딩의 네임스페이스에만 적용됩니다.
  enforce:
    title: 파드의 권한 제한하기
    text: >-
      RBAC은 누가 파드를 생성할 수 있는지 결정하고, 파드 시큐리티 어드미션은 파드의 내용을 검사합니다. 적용할 수준은
      네임스페이스의 레이블로 선택합니다.
    explanation: >-
      수준에는 `privileged`(제한 없음), `baseline`(호스트 접근 금지), `restricted`(root 사용자도 금지)가 있습니다.
      경고는 `gallery`가 새 수준을 위반한다는 뜻입니다. 어드미션은 파드를 축출하지 않으므로 이 파드는 계속 실행됩니다.
  rejected:
    title: 규칙을 위반하는 파드 생성하기
    text: >-
      `studio`에서 `nginx` 이미지로 파드를 실행하세요.
    prediction:
      question: 파드가 생성될까요?
      choices:
        - text: 관리자이므로 생성된다
          feedback: RBAC는 요청을 허용하지만 그다음에 어드미션이 있습니다.
        - text: 거부된다
    hints: >-
      `kubectl run`에 아무 이름과 `--image`, `-n`을 지정하세요.
    explanation: >-
      어드미션은 관리자에게도 적용됩니다. 오류에는 `runAsNonRoot: true`처럼 파드의 `securityContext`에 설정해야 하는
      필드가 나열됩니다. 컨테이너를 실행할 사용자 ID는 같은 곳의 `runAsUser` 필드로 지정합니다.
  serviceaccount:
    title: 서비스어카운트 생성하기
    text: >-
      파드 안의 프로그램은 서비스어카운트로 인증합니다. 사용자와 달리 서비스어카운트는 네임스페이스에 속한
      오브젝트입니다. `studio`에 `uploader` 서비스어카운트를 생성하세요.
    hints: >-
      `kubectl create serviceaccount`에는 이름과 네임스페이스만 필요합니다.
    explanation: >-
      파드는 `spec.serviceAccountName`으로 서비스어카운트를 선택합니다. 롤을 바인딩할 때는 `--user` 대신
      `--serviceaccount=studio:uploader`를 사용합니다. 권한을 테스트할 때는 전체 사용자 이름을 사용합니다:
      `--as=system:serviceaccount:studio:uploader`
  challenge:
    title: '직접 해 보기: 권한 부여하기'
    text: >-
      `uploader` 서비스어카운트가 `studio` 네임스페이스에서 컨피그맵을 생성할 수 있게 하세요. 컨피그맵을 삭제하거나
      다른 네임스페이스에 생성할 수는 없어야 합니다.
    explanation: >-
      서비스어카운트에 꼭 필요한 권한만 부여했습니다. 권한은 세 단계로 부여합니다. 롤에 규칙을 정의하고, 롤을 주체에
      바인딩하고, `kubectl auth can-i`로 테스트합니다. 공식 문서는 kubernetes.io의 "Using RBAC Authorization"입니다.
expectations:
  role: 파드를 get, list할 수 있는 pod-reader 롤
  binding: studio의 mia-pods 롤바인딩
  clusterbinding: mia-nodes 클러스터롤바인딩
  bound: mia가 studio의 파드를 조회할 권한
  clusterrole: 노드를 list할 수 있는 node-lister 클러스터롤
  nodes: mia가 노드를 나열할 권한
  account: studio의 uploader 서비스어카운트
  create: uploader가 studio에 컨피그맵을 생성할 권한
  delete: uploader에 컨피그맵 삭제 권한 없음
  elsewhere: uploader에 다른 네임스페이스의 권한 없음
  enforced: studio에 restricted 수준 적용
  logs: mia가 studio에서 파드의 로그를 조회할 수 있음
  patch: mia가 studio에서 디플로이먼트를 패치할 수 있음
  separate: mia가 파드를 패치하거나 디플로이먼트를 조회할 수 없음

title: 사용자, 인증서, kubeconfig
summary: kubeconfig를 읽고, 새 사용자에게 인증서를 발급하고, 컨텍스트를 전환하고, 인증서를 갱신합니다.
steps:
  view:
    title: kubeconfig 읽기
    text: >-
      kubectl은 API 서버의 주소와 자격 증명을 kubeconfig 파일에서 읽습니다. 기본 경로는 `~/.kube/config`입니다. 내용을
      확인하세요.
    explanation: >-
      파일에는 목록이 세 개 있습니다. 클러스터는 주소와 서버의 인증서에 서명한 인증 기관(CA), 사용자는 자격 증명입니다.
      컨텍스트는 클러스터와 사용자를 묶으며 기본 네임스페이스도 지정할 수 있습니다. kubectl은 `current-context`에 지정된
      컨텍스트를 사용합니다.
  contexts:
    title: 컨텍스트 나열하기
    text: >-
      `kubectl config` 명령은 파일을 읽고 수정할 뿐이므로 클러스터가 없어도 동작합니다. 어느 kubectl 명령에서든
      `--kubeconfig`로 파일을 선택합니다. 컨텍스트를 나열하세요.
    explanation: >-
      `*`는 현재 컨텍스트입니다. `-o name`은 이름만, `kubectl config current-context`는 현재 컨텍스트만 출력합니다. 이
      파일은 기본값이므로 다음 단계부터는 플래그를 생략합니다. 다른 파일이라면 명령마다 플래그를 붙이세요.
  extract:
    title: 인증서 추출하기
    text: >-
      `--raw`는 생략된 데이터를 표시하고 `--minify`는 현재 컨텍스트만 남깁니다. 클라이언트 인증서를 디코딩하여 파일에
      저장하세요.
    explanation: >-
      `admin.crt`는 `BEGIN CERTIFICATE`로 시작하는 텍스트인 PEM 형식입니다. 인증서에는 이름과 공개 키, CA의 서명이 들어
      있으며, 짝이 되는 개인 키가 있어야 사용할 수 있습니다. 다른 컨텍스트의 인증서를 추출하려면 `--context 이름`을
      추가합니다.
  subject:
    title: 사용자 이름 확인하기
    text: >-
      `openssl x509`는 `-in`으로 지정한 인증서를 읽습니다. `-noout`은 PEM 텍스트를 생략하고, `-subject`는 소유자를,
      `-enddate`는 만료일을 출력합니다.
    explanation: >-
      쿠버네티스에는 User 오브젝트가 없습니다. API 서버는 클러스터의 CA가 서명한 유효한 클라이언트 인증서를 받아들입니다.
      일반 이름(`CN`)이 사용자 이름이고 조직(`O`)이 그룹입니다. kubeconfig의 사용자 이름은 그 파일 안에서만 쓰입니다.
      `-text`는 모든 필드를 출력합니다.
  request:
    title: 인증서 요청하기
    text: >-
      새 사용자 mina는 dev 그룹에 속합니다. 2048비트 개인 키를 생성하고, mina를 주체로 하는 인증서 서명 요청(CSR)을
      만드세요.
    explanation: >-
      `-out`은 저장할 파일을, `-subj`는 주체를 지정합니다. 요청에는 주체와 공개 키가 들어 있습니다. 개인 키는 사용자가
      보관하며 클러스터에 보내지 않습니다.
  submit:
    title: 요청 제출하기
    text: >-
      제공된 매니페스트에 요청을 넣고 적용하세요. `$(...)`는 명령의 출력을 삽입하고, `base64 -w0`은 파일을 한 줄로
      인코딩합니다.
    explanation: >-
      `kubectl get csr`을 실행하면 CertificateSigningRequest가 `Pending`으로 표시됩니다. `tutorial/csr.yaml`의
      `request`에는 인코딩한 파일이 들어갔습니다. `signerName`과 `usages`는 API 서버용 클라이언트 인증서를 요청하고,
      `expirationSeconds`는 유효 기간을 지정합니다.
  review:
    title: 요청 검토하기
    text: >-
      요청에는 어떤 주체든 넣을 수 있으므로 오브젝트 이름만 믿어서는 안 됩니다. `mina` CSR의 상세 정보에서 주체를
      찾으세요.
    hints: >-
      `kubectl describe`에 `csr` 타입을 사용하세요.
    explanation: >-
      `Common Name`과 `Organization`이 인증서로 부여될 신원이므로 항상 먼저 확인하세요. 그런 다음 관리자가 `kubectl
      certificate approve 이름` 또는 `kubectl certificate deny 이름`을 실행합니다.
  approve:
    title: 요청 승인하기
    text: 주체가 올바릅니다. `kubectl certificate`로 `mina` CSR을 승인하세요.
    hints: >-
      `approve` 하위 명령 뒤에 이름을 쓰세요.
    explanation: >-
      컨트롤러 매니저가 클러스터 CA의 키로 인증서에 서명했고, CSR은 `Approved,Issued` 상태가 되었습니다. 쿠버네티스는
      인증서를 폐기할 수 없으므로 유효 기간을 짧게 지정하세요.
  download:
    title: 인증서 저장하기
    text: CSR의 `.status.certificate` 필드에 base64로 인코딩된 인증서가 있습니다. PEM 형식으로 `mina.crt`에 저장하세요.
    hints: >-
      `-o jsonpath`로 필드를 선택하여 `base64 -d`에 전달하세요.
    explanation: >-
      이제 mina에게 개인 키와 인증서가 있습니다. 발급이 끝난 CSR은 한 시간 뒤에 삭제되므로 인증서는 바로 저장하세요.
  context:
    title: 사용자와 컨텍스트 추가하기
    text: kubeconfig에 mina의 자격 증명을 추가하고 클러스터와 묶으세요.
    explanation: >-
      kubeconfig는 두 파일의 경로를 참조합니다. `--embed-certs`를 사용하면 데이터가 직접 포함됩니다. `set-context`는
      기존 컨텍스트도 수정합니다. `kubectl config set-context --current --namespace=이름`은 기본 네임스페이스를
      지정합니다.
  forbidden:
    title: mina로 요청 보내기
    text: >-
      `--context`는 명령 하나에만 적용할 컨텍스트를 선택합니다. mina로 파드를 나열하세요.
    prediction:
      question: mina는 어떤 결과를 받을까요?
      choices:
        - text: 파드 목록
          feedback: 인증서는 신원을 증명할 뿐 권한을 주지 않습니다.
        - text: Unauthorized
          feedback: 클러스터 CA가 서명한 인증서이므로 인증에는 성공합니다.
        - text: Forbidden
    explanation: >-
      오류에 사용자 이름이 나오므로 인증은 성공했습니다. `Forbidden`은 다음 단계인 인가에서 발생합니다. mina에게
      바인딩된 롤이 없기 때문입니다. API 서버가 자격 증명을 받아들이지 않으면 `Unauthorized`가 발생합니다.
  grant:
    title: 권한 부여하기
    text: >-
      mina가 `default` 네임스페이스에서만 파드를 나열할 수 있게 하세요. 기본 제공 클러스터롤인 `view`를 바인딩해도
      됩니다.
    hints: >-
      `kubectl create rolebinding`에 `--clusterrole`과 `--user`를 사용하세요.
    explanation: >-
      바인딩의 사용자는 인증서의 `CN`과 정확히 같아야 합니다. `--group=dev`로 바인딩하면 `O=dev`인 모든 인증서에
      적용됩니다.
  switch:
    title: 컨텍스트 전환하기
    text: >-
      `kubectl config use-context 이름`은 이후의 모든 명령에 적용할 컨텍스트를 바꿉니다. 앞에서 만든 컨텍스트로
      전환하세요.
    hints: >-
      `kubectl config get-contexts`로 이름을 확인할 수 있습니다.
    explanation: >-
      이제 모든 kubectl 명령이 mina로 실행되며 `kubectl auth whoami`로 확인할 수 있습니다. 파드는 나열할 수 있지만
      노드는 나열할 수 없습니다. `kubectl config use`는 같은 명령의 축약형입니다.
  expiry:
    title: 컴포넌트의 인증서
    text: >-
      컴포넌트도 인증서로 인증합니다. 이 클러스터를 설치한 도구인 kubeadm은 인증서를 `/etc/kubernetes/pki`에 저장합니다.
      만료일을 조회하세요.
    explanation: >-
      인증서는 1년, CA는 10년 동안 유효합니다. `apiserver` 인증서가 만료되면 어떤 클라이언트도 연결할 수 없습니다.
      `kubeadm certs renew 이름`은 인증서 하나를, `kubeadm certs renew all`은 전부를 갱신합니다.
  renew:
    title: 인증서 갱신하기
    text: controlplane 노드에서 `apiserver` 인증서를 갱신하세요.
    hints: 그 노드에서 `sudo`로 `kubeadm certs renew`를 실행하세요.
    explanation: >-
      kubeadm이 `apiserver.crt`를 앞으로 1년 동안 유효한 인증서로 교체했습니다. 갱신한 뒤에는 그 인증서를 사용하는
      스태틱 파드를 재시작합니다. 매니페스트를 다른 곳으로 옮기고, 파드가 중지되면 되돌리면 됩니다.
  challenge:
    title: '직접 해 보기: 요청 두 건 검토하기'
    text: >-
      관리자 컨텍스트로 돌아가세요. CSR 두 건이 대기 중입니다. 사용자 이름 `omar`를 요청하는 CSR은 승인하고 다른 하나는
      거부하세요.
    explanation: >-
      `omar-desktop`은 컨트롤러 매니저의 사용자 이름을 요청했으므로, 승인했다면 그 권한을 얻었을 것입니다. 인증서는
      사용자의 신원을 증명하고, RBAC는 허용되는 작업을 결정하며, 컨텍스트는 kubectl이 보낼 자격 증명을 선택합니다. 공식
      문서는 kubernetes.io의 "Issue a Certificate for a Kubernetes API Client Using A CertificateSigningRequest"입니다.
expectations:
  extracted: admin.crt 파일에 저장된 PEM 인증서
  requested: mina.csr 파일에 저장된 인증서 서명 요청
  submitted: 이름이 mina인 CertificateSigningRequest
  approved: mina CSR 승인
  issued: 인증서 발급(몇 초 걸립니다)
  saved: mina.crt 파일에 PEM 형식으로 저장된 mina의 인증서
  credentials: 키와 인증서가 있는 kubeconfig 사용자 mina
  context: 클러스터가 kubernetes이고 사용자가 mina인 mina 컨텍스트
  granted: mina가 default에서만 파드를 나열할 수 있음
  switched: 현재 컨텍스트가 mina
  administrator: 현재 컨텍스트가 관리자 컨텍스트
  genuine: 사용자 이름 omar의 CSR 승인(결정은 바꿀 수 없으므로 거부했다면 튜토리얼을 다시 시작하세요)
  denied: 다른 CSR 거부(결정은 바꿀 수 없으므로 승인했다면 튜토리얼을 다시 시작하세요)

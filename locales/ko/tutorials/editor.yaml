title: vim으로 YAML 편집하기
summary: vim이나 nano로 매니페스트를 바꾸고, 들여쓰기를 고치고, 거부된 kubectl edit를 살립니다.
steps:
  quit:
    title: 파일 열고 나가기
    text: >-
      편집기 vim으로 파일을 열고 `dd`로 한 줄을 지우세요. `:q!`와 Enter로 저장하지 않고 나온 뒤 `cat`으로 파일을
      출력하세요.
    explanation: >-
      파일은 그대로입니다. Esc, `:q!`, Enter를 누르면 언제든 vim에서 나올 수 있습니다. 이 파일은 오브젝트를 YAML로
      기술한 매니페스트입니다. 연습 파일의 주석(`#`)에도 지시 사항이 있습니다. 파일만 검사하므로 모든 단계에서 `nano`를 써도
      됩니다. nano에서는 바로 입력하고, Ctrl-O와 Enter로 저장하고, Ctrl-X로 나옵니다.
  insert:
    title: 입력하고 저장하기
    text: >-
      vim에서는 `i`로 입력 모드를 시작하기 전까지 키가 명령입니다. 화살표 키로 `draft`로 이동해 `i`를 누르고 이름을
      `first-draft`로 바꾸세요. Esc로 입력 모드를 끝내고 `:wq`와 Enter로 저장하고 나오세요.
    explanation: >-
      vim에는 두 가지 주요 모드가 있습니다. 입력 모드에서는 마지막 줄에 `-- INSERT --`가 표시되고 텍스트를 입력합니다.
      Esc를 누르면 키가 명령인 일반 모드로 돌아갑니다. 어느 모드인지 모르겠으면 Esc를 누르세요.
  line:
    title: 줄 추가하기
    text: >-
      `o`는 커서 아래에 새 줄을 열고 입력 모드를 시작합니다. `tutorial/line.yaml`에서 `app: draft` 아래에
      `tier: web` 레이블을 추가하고 공백으로 줄을 맞추세요.
    hints: >-
      `vim tutorial/line.yaml`을 실행하세요. `app` 줄에서 `o`를 누르고 공백 네 칸과 레이블을 입력한 뒤
      Esc, `:wq`를 입력하세요.
    explanation: >-
      YAML에서는 들여쓰기가 필드의 소속을 나타냅니다. 두 레이블 모두 공백이 네 칸이므로 `labels`에 속합니다. 콜론 뒤에는
      공백이 필요하고, 대시는 목록 항목을 시작합니다. 탭 문자는 쓸 수 없습니다.
  search:
    title: 검색하고 삭제하기
    text: >-
      `/`는 검색입니다. `/stdin`과 Enter로 그 단어로 이동하고 `dd`로 그 줄을 지우세요. 저장하고 나오세요.
    explanation: >-
      긴 매니페스트에서는 화살표 키보다 검색이 훨씬 빠릅니다. `n`은 다음 결과로 이동하고 `x`는 한 글자를 지웁니다. nano에서는
      Ctrl-W(시험에서는 Ctrl-Alt-W)로 검색하고 Ctrl-K로 줄을 지웁니다.
  undo:
    title: 실수 되돌리기
    text: >-
      `dG`는 현재 줄부터 끝까지 지우고 `u`는 변경을 되돌립니다. `tutorial/undo.yaml`의 첫 줄에서 둘 다 해 본 뒤
      `status` 블록만 지우세요.
    hints: >-
      `vim tutorial/undo.yaml`을 실행하세요. `/status`로 검색하고 `dG`를 누른 뒤 `:wq`를 입력하세요.
    explanation: >-
      `u`를 누를 때마다 변경이 하나씩 취소되고 Ctrl-R은 다시 실행합니다. `gg`는 첫 줄로, `G`는 마지막 줄로 이동합니다.
      nano에서는 Esc 다음 U로 되돌립니다.
  copy:
    title: 줄 복사하고 붙여넣기
    text: >-
      변수를 하나 더 추가합니다. `COLOR` 줄에서 `2yy`로 두 줄을 복사하고 `P`로 위에 붙여넣으세요. 한쪽 `COLOR`에서
      `cw`(단어 바꾸기)를 누르고 `BORDER`를 입력한 뒤 Esc를 누르고 저장하세요.
    explanation: >-
      복사한 항목은 들여쓰기가 이미 맞습니다. 명령 앞의 숫자는 반복 횟수이므로 `5yy`는 다섯 줄을 복사합니다. `P`는 커서 위에,
      `p`는 아래에 붙여넣습니다. `:%s/OLD/NEW/g`는 파일 전체에서 텍스트를 바꿉니다. nano에서는 Esc 다음 6으로 줄을
      복사하고 Ctrl-U로 붙여넣습니다.
  move:
    title: 블록 옮기기
    text: >-
      `dd`로 지운 줄도 붙여넣을 수 있습니다. `tutorial/move.yaml`에서 `spec`에 있는 레이블 두 줄을
      `metadata`로 옮기세요.
    hints: >-
      `labels` 줄에서 `2dd`를 누르세요. `name: draft` 줄로 이동해 `p`를 누르세요.
    explanation: >-
      `metadata`는 이름과 레이블로 오브젝트를 식별하고, `spec`은 원하는 상태입니다. nano에서는 줄마다 Ctrl-K를 누른
      뒤 Ctrl-U로 한꺼번에 붙여넣습니다.
  indent:
    title: 블록 들여쓰기
    text: >-
      `ports`는 컨테이너에 속하므로 `image`와 줄이 맞아야 합니다. 그 줄에서 `V`로 줄 선택을 시작하고 `j`로 아래 줄까지
      선택한 뒤 `>`로 들여쓰세요. 저장하고 나오세요.
    explanation: >-
      `>`는 두 줄을 두 칸 옮겼고 `<`는 반대로 옮깁니다. 이 너비는 `~/.vimrc`의 `set ts=2 sw=2
      expandtab` 설정입니다. `>`가 탭을 넣는 호스트에서는 먼저 `:set ts=2 sw=2 expandtab`을 입력하세요.
      nano에서는 줄마다 공백을 직접 넣으세요.
  paste:
    title: 예제 붙여넣기
    text: >-
      예제를 마우스로 복사해 `image` 아래에 넣으세요. `:set paste`, `o`, 붙여넣기, Esc, `:set nopaste` 뒤에 새 줄을 `V`로 선택하고
      `2>`를 누릅니다.
    explanation: >-
      시험에서는 문서의 예제를 붙여넣습니다. `:set paste`가 없으면 vim이 줄마다 점점 더 들여쓸 수 있습니다. 켜져 있으면
      `>`가 탭을 넣으므로 꼭 다시 끄세요. 예제의 들여쓰기는 대개 맞지 않으므로 블록째 옮기세요. `2>`는 두 번 들여씁니다.
      `:r 파일`은 파일을 삽입합니다. nano는 텍스트를 그대로 붙여넣습니다.
  error:
    title: YAML 오류 읽기
    text: >-
      `kubectl apply -f`는 매니페스트가 기술한 오브젝트를 생성합니다. 이 매니페스트에는 실수가 있습니다. 적용해 보고
      오류에서 줄 번호를 찾으세요.
    explanation: >-
      kubectl이 파일을 해석하지 못해 아무것도 생성하지 않았습니다. `mapping values are not allowed`와
      `did not find expected key`는 대개 표시된 줄이나 그 옆 줄의 들여쓰기가 틀렸다는 뜻입니다.
  repair:
    title: 들여쓰기 고치기
    text: >-
      vim에서 `:11`과 Enter는 11번째 줄로 이동합니다. `tutorial/sketch.yaml`의 들여쓰기를 고치고 다시
      적용하세요.
    hints: >-
      `workingDir`은 `image`와 줄이 맞아야 합니다. `x`로 앞의 공백 하나를 지우고 저장한 뒤 `kubectl apply
      -f`를 다시 실행하세요.
    explanation: >-
      파드가 생성되었습니다. 공백 하나만 더 있어도 파일이 깨집니다. `:set number`는 줄 번호를 표시합니다. nano에서는
      `nano +11 파일`로 11번째 줄을 엽니다.
  live:
    title: 클러스터의 오브젝트 편집하기
    text: >-
      `kubectl edit`는 오브젝트를 vim으로 열고, 저장하고 나오면 변경을 적용합니다. `/stage: draft`로 검색해
      레이블을 `stage: final`로 바꾸세요.
    explanation: >-
      `pod/sketch edited`는 변경되었다는 뜻입니다. 잘못된 YAML을 저장하면 kubectl이 맨 위 주석에 오류를 적어
      편집기를 다시 엽니다. 고치거나 `:q!`로 취소하세요. nano를 쓰려면 먼저 `export KUBE_EDITOR=nano`를
      실행하세요.
  rejected:
    title: 거부되는 편집
    text: >-
      파드를 다시 편집해 `workingDir: /tmp`를 `workingDir: /usr`로 바꾸고 저장하세요. 편집기가 오류와 함께
      다시 열리면 읽고 `:q!`로 나오세요.
    hints: >-
      `kubectl edit pod sketch`를 실행하고 `/workingDir: `(공백 포함)로 검색하세요.
    explanation: >-
      파드 `spec`의 대부분은 생성한 뒤에 바꿀 수 없으므로 API 서버가 변경을 거부했습니다. 작업 내용은 남아 있습니다.
      kubectl이 `/tmp`에 있는 사본의 경로를 출력했습니다.
  recover:
    title: 거부된 편집 살리기
    text: >-
      `kubectl replace --force -f 파일`은 오브젝트를 삭제하고 파일로 다시 생성합니다. kubectl이 `/tmp`에 저장한
      사본으로 실행하세요.
    hints: >-
      경로는 `/tmp/kubectl-edit-`로 시작합니다. 거기까지 입력하고 Tab 키를 누르세요.
    explanation: >-
      새 파드에 변경이 반영되었습니다. 시험에서 이런 필드를 바꾸는 가장 빠른 방법입니다. 편집하고, 저장하고, 나온 뒤 사본으로 파드를
      교체하세요.
  generate:
    title: 생성한 매니페스트 편집하기
    text: >-
      `--dry-run=client -o yaml`은 오브젝트를 만들지 않고 매니페스트만 출력합니다. 매니페스트를 생성하고 컨테이너 이름을
      `web`으로 바꾸세요. `replicas` 아래에 `minReadySeconds: 5`와 `revisionHistoryLimit: 3`을 추가하세요.
    explanation: >-
      이제 `kubectl apply -f`로 디플로이먼트를 만들 수 있습니다. 시험 문제는 대부분 이렇게 시작합니다. 플래그로 되는
      부분은 생성하고 나머지는 vim에서 추가합니다. 디플로이먼트는 새 파드가 `minReadySeconds` 동안 준비 상태여야 사용
      가능하다고 보고, 롤백에 쓸 이전 리비전을 `revisionHistoryLimit`개 보관합니다.
  challenge:
    title: '직접 해 보기: 매니페스트 고치기'
    text: >-
      `tutorial/poster.yaml`에서 `env`는 컨테이너에 속해야 합니다. 이를 고치고, 값이 `large`인 `SIZE`
      변수를 추가한 뒤 파드를 생성하세요.
    explanation: >-
      이제 자주 쓰는 검색, 입력, 삭제, 복사, 들여쓰기, 되돌리기를 모두 할 수 있습니다. 드릴로 이 키들을 손에 익히세요.
      공식 문서는 kubernetes.io의 "Objects In Kubernetes"입니다.
expectations:
  valid: 파드와 이미지가 그대로 있는 올바른 YAML. 들여쓰기를 확인하거나 단계를 복원하세요
  renamed: 저장된 파일의 이름이 first-draft
  labeled: labels 아래에 줄을 맞춘 app, tier 레이블
  deleted: stdin 줄만 삭제됨
  trimmed: status의 세 줄만 삭제됨
  copied: 값이 모두 blue인 BORDER, COLOR 변수
  moved: spec이 아닌 metadata에 있는 레이블
  indented: 두 칸 더 들여쓴 ports의 두 줄
  pasted: env와 image의 줄을 맞춰 컨테이너에 넣은 예제 세 줄
  sketch: 작업 디렉터리가 /tmp인 sketch 파드
  final: stage=final 레이블이 있는 sketch 파드
  replaced: 작업 디렉터리가 /usr인 sketch 파드
  poster: COLOR=blue, SIZE=large 변수가 있는 poster 파드
  container: 컨테이너 이름이 web인 `mural.yaml`의 디플로이먼트
  settings: replicas와 줄을 맞춘 minReadySeconds 5, revisionHistoryLimit 3

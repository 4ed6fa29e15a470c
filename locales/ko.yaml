# 튜토리얼, 컴포넌트 화면, 대시보드의 한국어 문구. 용어는 kubernetes.io/ko를 따른다.
# 조사가 어긋나지 않도록 {자리 표시자} 뒤에는 조사가 아니라 명사를 쓴다: "{node} 노드가".

app:
  menu: 메뉴
  close: 닫기
  'yes': 예
  'no': 아니요
  tooSmall: '창이 너무 작습니다. {columns}열, {rows}행 이상으로 조정하세요.'
  saveChanges: 변경 사항을 저장할까요?  y 예  n 아니요  Esc 취소
  quitUnsaved: 편집기의 저장하지 않은 변경 사항을 버리고 종료할까요?
  canceled: 취소했습니다.
  copied: 터미널이 지원하면 클립보드에 복사됩니다.
  selectionCopied: 복사했습니다. 안 되면 Shift 키를 누르고 선택하거나 마우스를 끄세요(Ctrl-G m).
  mouseOn: 마우스를 켰습니다. 클릭, 스크롤, 드래그하여 복사할 수 있습니다.
  mouseOff: 마우스를 껐습니다. 이제 터미널이 선택과 붙여넣기를 처리합니다.

home:
  intro: 시뮬레이션된 쿠버네티스 v{version} 클러스터에서 CKA(Certified Kubernetes Administrator) 시험을 연습하세요.
  lab: '"{title}" 랩'
  openExam: 진행 중인 시험
  examTask: '진행 중인 시험, 문제 {n}/{of}'
  paused: '일시 중지됨({time} 남음)'
  over: 시간 종료
  next:
    other: '"{title}", {count}분'
  labs: '채점되는 실습 과제({count}개 중 {solved}개 해결)'
  exam: 실제 시험 형식의 시간제한 모의고사
  drills: 속도를 높이는 짧은 시간제한 과제
  progress: 영역별 결과와 복습할 랩
  sandbox: 과제와 점수 없이 실험하는 클러스터
  incident: 무작위 장애가 발생한 클러스터의 문제 해결
  sandboxInExam: 시험 중에는 샌드박스를 사용할 수 없습니다.
  experience:
    question: 어디서부터 시작할까요?
    new:
      label: 쿠버네티스가 처음
      about: 튜토리얼로 기초를 익힌 뒤 쉬운 랩 풀기
    some:
      label: 사용 경험 있음
      about: 모든 영역의 랩과 드릴로 시작하기
    exam-soon:
      label: 시험이 임박함
      about: 모의고사로 약한 기술 찾기
  setDate: 시험 날짜를 정하려면 종료 후 `cka-lab plan YYYY-MM-DD` 명령을 실행하세요.
  examIn:
    other: '시험까지 {count}일'
  examToday: 오늘 시험
  readiness: 시험 준비도
  uncalibrated: 실제 시험 결과로 보정되지 않은 추정치
  needsTasks: '데이터가 부족합니다. 서로 다른 과제 {count}개가 필요합니다(현재 {tasks}개).'
  needsDomains: 데이터가 부족합니다. 모든 영역에서 과제를 하나 이상 풀어야 합니다.
  expected: '예상 점수: 100점 중 {low}~{high}점. 합격 점수는 {pass}점입니다.'
  verdicts:
    ready: 합격 예상
    borderline: 합격선 근처
    not-ready: 아직 부족함
  pointsOf: '{points}/{weight}'
  gains: '점수를 가장 많이 올릴 기술: {skills}'
  today: 오늘 할 일
  toGo:
    other: '{count}분 남음'
  allDone: 모두 완료
  hidden: '{count}개 더 있음'
  minutes: '{count}분'
  incidentLevel: '레벨 {level} 인시던트'
  drillsDone: 오늘 한 드릴
  notEnoughTime: '시간 부족: 남은 랩을 모두 풀려면 하루 {count}분이 필요합니다.'
  nextMockExam: '다음 모의고사는 {date}입니다.'
  kinds:
    tutorial: 튜토리얼
    drill: 드릴
    lab: 랩
    incident: 인시던트
    exam: 시험
    page: 문서
  reasons:
    new: 새 랩
    due: 복습
    retry: 재도전
    exam: 시험에서 감점
    smaller: 쉬운 단계
    early: 미리 복습
    learn: 학습
    speed: 속도
    diagnose: 진단
    rehearse: 실전 연습
  domains:
    cluster-architecture: 클러스터 아키텍처
    workloads-scheduling: 워크로드와 스케줄링
    services-networking: 서비스와 네트워킹
    storage: 스토리지
    troubleshooting: 트러블슈팅

work:
  more:
    other: '{count}줄 더 있음'
  moreLinks: 문서 링크
  showAll: 모두 보기
  below: '아래에 {count}줄, Shift-↓'
  closeBusy: 이 터미널을 닫고 실행 중인 명령을 중지할까요?
  exited: 셸을 종료하여 터미널이 닫혔습니다.
  replaced: 다른 창에서 클러스터가 교체되어 이 터미널이 닫혔습니다.
  sandbox: >-
    이 클러스터에서 자유롭게 실험하세요. 변경 사항은 저장되며 채점되지 않습니다. 노드에 접속하려면 `ssh node01` 명령을 실행하세요. 클러스터를 초기화하려면 앱 밖에서 `cka-lab cluster
    new` 명령을 실행하세요.

lab:
  preparing: '"{title}" 랩 준비 중...'
  checking: 채점 중...
  start: '"{title}" 랩을 시작할까요?'
  reset: 작업을 버리고 이 랩을 초기화할까요?
  restart: '작업을 버리고 "{title}" 랩을 다시 시작할까요?'
  switch: '"{title}" 랩의 작업을 버리고 전환할까요?'
  stop: '작업을 버리고 "{title}" 랩을 중지할까요?'
  showSolution: 아직 해결하지 않은 랩입니다. 풀이를 볼까요?
  unsolved: 먼저 이 랩을 해결하거나 Ctrl-G l 키로 다른 랩을 선택하세요.
  inExam: 시험 중에는 랩을 사용할 수 없습니다.

steps:
  intro: 소개
  position: '{n}/{of}단계'
  earlier: '{n}/{of}단계 (이전 단계)'
  finished: 완료
  done: 시나리오를 끝까지 진행했습니다.
  folded: (Ctrl-G h로 펼치기)
  opening: 다음 단계를 준비하는 중...
  skip: 이 단계를 건너뛸까요? 이후 단계에 영향을 줄 수 있습니다.
  noHints: 이 페이지에는 힌트가 더 없습니다.
  setupFailed: 설정 중 오류가 발생했습니다. Ctrl-G d를 눌러 확인하세요.
  continued: 중단한 곳부터 계속합니다. 처음부터 하려면 Ctrl-G r을 누르세요.
  preflight: 그대로 시작할 수 있습니다. 통과할 수 없는 단계는 Ctrl-G s로 건너뛰세요.
  course:
    note: '{total}개 중 {count}개 완료'
    completed: 완료
    open: 진행 중
    invalid: 오류

review:
  title: '리뷰: {title}'
  attempt: '시도 {id}'
  grading: 리뷰 준비 중
  progress: '상태 채점 중({n}/{of})...'
  command: '명령 {number}'
  solution: 모범 풀이
  summary: 요약
  moreLines:
    other: '{count}줄 더 있음'
  noCommands: 기록된 명령이 없습니다.
  notRecorded: 이 시도의 기록이 없습니다.
  discard: '"{title}" 랩을 닫고 명령 {number}부터 다시 풀까요?'
  restored: '명령 {number} 실행 전 상태로 복원했습니다.'
  practice: 연습

docs:
  saved: '저장 위치: {path}'
  busy: 터미널이 사용 중이어서 명령을 클립보드에만 복사했습니다.

actions:
  open:
    label: 열기
    help: 선택한 항목 열기
  start:
    label: 시작
  continue:
    label: 계속
  select:
    label: 선택
    help: 선택 이동
  scroll:
    label: 스크롤
  back:
    label: 뒤로
    help: 이전 화면으로 돌아가기
  home:
    label: 홈
    help: 홈 화면으로 이동
  help:
    label: 도움말
    help: 단축키 목록 표시 또는 숨기기
  quit:
    label: 종료
    help: 종료. 작업은 저장됩니다
  docs:
    label: 문서
    help: 문서 열기
  dashboard:
    label: 대시보드
    help: 클러스터 대시보드 열기
  describe:
    label: 상세 정보
    help: '선택한 항목에 `kubectl describe` 실행'
  components:
    label: 컴포넌트
    help: 명령에 반응하는 클러스터 컴포넌트 보기
  steps:
    start:
      label: 시작
      help: 그래도 시나리오 시작
    check:
      label: 채점
      help: 단계를 채점하고 통과하면 계속 진행
    next:
      label: 다음
      help: 다음 페이지로 이동
    previous:
      label: 이전
      help: 이전 페이지 다시 읽기
    type:
      label: 명령 입력
      help: 번호가 붙은 다음 명령을 터미널에 입력
    typePrevious:
      label: 이전 명령 입력
      help: 번호가 붙은 이전 명령을 터미널에 입력
    unfold:
      label: 펼치기
      help: 다음 힌트나 풀이 펼치기
    fold:
      label: 접기
      help: 힌트와 풀이 다시 접기
    skip:
      label: 단계 건너뛰기
      help: 단계를 통과하지 않고 계속 진행
    warnings:
      label: 경고
      help: 시뮬레이션되지 않는 항목과 설정 오류 보기
    course:
      label: 코스
      help: 시나리오 목록으로 이동
  tutorial:
    label: 튜토리얼
    help: 튜토리얼 시작 또는 계속
    next:
      label: 다음 단계
    previous:
      label: 이전
      help: 이전 단계로 이동
    skip:
      label: '{seconds}초 건너뛰기'
    exit:
      label: 나가기
      help: 튜토리얼을 나가고 샌드박스 열기
    restart:
      label: 새 클러스터
      help: 새 클러스터에서 튜토리얼 다시 시작
    hint:
      label: 힌트
      help: 이 단계의 힌트 보기
    answer:
      label: 정답
      help: 이 단계를 완료하는 명령 보기
    finish:
      label: 마치기
      help: 튜토리얼을 마치고 오브젝트 삭제
    list:
      label: 튜토리얼 목록
      help: 튜토리얼 목록으로 이동
    drills:
      label: 드릴
      help: 튜토리얼의 명령 연습하기
    lab:
      label: 랩
      help: 튜토리얼에 이어지는 랩 시작
    following:
      label: 다음 튜토리얼
  incidentLevel:
    label: '레벨 {level}'
  menu:
    incident:
      label: 인시던트
    next:
      label: 다음 랩
      help: 추천 랩 시작
    labs:
      label: 랩
    exam:
      label: 시험
    drills:
      label: 드릴
    progress:
      label: 진행 상황
    sandbox:
      label: 샌드박스
  labs:
    filter:
      label: 입력하여 필터링
      help: '주제, 리소스 종류, 약어, 프로그램, 영역으로 검색(예: `taint`, `pvc`, `storage`)'
    difficulty:
      label: 난이도
      help: '난이도로 필터링: `easy`, `exam`, `hard`'
    state:
      label: 상태
      help: '상태로 필터링: `new`, `open`, `tried`, `solved`, `due`(복습 예정)'
    clear:
      label: 필터 지우기
    stop:
      label: 랩 중지
      help: 현재 랩 중지
  lab:
    check:
      label: 채점
      help: 작업 채점. 횟수 제한은 없습니다
    hint:
      label: 힌트
      help: 다음 힌트 보기
    hintsLeft:
      label: '힌트 ({count})'
      help: 다음 힌트 보기
    solution:
      label: 풀이
      help: 풀이와 해설 보기
    reset:
      label: 초기화
      help: 랩을 시작 상태로 초기화
    next:
      label: 다음 랩
      help: 이 랩을 해결한 후 다음 랩 시작
    list:
      label: 랩 목록
      help: 랩 목록으로 이동. 작업은 저장됩니다
    details:
      label: 상세 결과
      help: 마지막 채점의 점수와 모든 결과 보기
    copy:
      label: 복사
      help: 명령을 클립보드에 복사
  drill:
    solution:
      label: 풀이 보기
      help: 포기하고 풀이를 한 번 입력. 이 드릴은 같은 라운드에서 다시 나옵니다
    skip:
      label: 건너뛰기
      help: 풀이를 입력하지 않고 계속
    end:
      label: 라운드 종료
    insertName:
      label: 이름 삽입
      help: 목표의 이름을 삽입하고 복사. 반복하면 다음 이름
    retry:
      label: 놓친 드릴 다시
      help: 놓친 드릴로 라운드 시작
    again:
      label: 새 라운드
    results:
      label: 자세히
      help: 각 드릴의 시간과 키 입력 수 보기
    list:
      label: 드릴 목록
      help: 드릴 목록으로 이동
  drills:
    expand:
      label: 펼치기
      help: 선택한 그룹의 드릴 표시
    collapse:
      label: 접기
      help: 선택한 그룹의 드릴 숨기기
    search:
      label: 입력하여 검색
      help: 모든 드릴의 명령, 목표, 풀이 검색
    clear:
      label: 검색 지우기
  work:
    insertName:
      label: 이름 삽입
      help: 과제의 이름을 삽입하고 복사. 반복하면 다음 이름
    insertPreviousName:
      label: 과제의 이전 이름 삽입
    scrollUp:
      label: 과제를 위로 스크롤
    scrollDown:
      label: 과제를 아래로 스크롤
    shrink:
      label: 과제 창 줄이기
    enlarge:
      label: 과제 창 늘리기
    wholeTask:
      label: 과제 전체
      help: 채점 결과와 힌트를 포함한 과제 전체 보기
    newTab:
      label: 새 터미널
      help: 새 탭에서 터미널 열기
    closeTab:
      label: 터미널 닫기
      help: 이 탭을 닫고 작업 중지
    selectTab:
      label: '터미널 {number}'
    nextTab:
      label: 탭 전환
      help: 다음 터미널로 이동
    previousTab:
      label: 이전 터미널로 이동
  exam:
    number:
      label: 번호로 문제 선택
    flag:
      label: 표시
      help: 검토할 문제로 표시 또는 해제
    unflag:
      label: 표시 해제
    done:
      label: 완료
      help: 완료 표시 또는 해제. 표시하지 않은 문제도 채점됩니다
    unmark:
      label: 완료 해제
    previous:
      label: 이전
      help: 이전 문제로 이동
    next:
      label: 다음
      help: 다음 문제로 이동
    tasks:
      label: 문제 목록
      help: 문제 목록으로 이동
    notes:
      label: 메모
      help: 시험 메모 열기
    pause:
      label: 일시 중지
      help: 연습 시험 일시 중지
    resume:
      label: 재개
    finish:
      label: 제출
      help: 시험 제출
    topic:
      label: 선택
      help: 주제 선택 또는 해제. 선택하지 않으면 모든 주제가 포함됩니다
    longer:
      label: 길게
      help: 제한 시간과 문제 수 늘리기
    shorter:
      label: 짧게
      help: 제한 시간과 문제 수 줄이기
    practice:
      label: 연습 모드
      help: 연습 모드 켜기 또는 끄기. 연습 시험은 일시 중지할 수 있습니다
  review:
    open:
      label: 리뷰
      help: 실행한 명령을 검토하고 원하는 명령부터 다시 풀기
    details:
      label: 상세
      help: 전체 명령과 입력 보기
    retry:
      label: 여기부터 다시
      help: 클러스터를 이 명령 실행 전 상태로 복원하고 연습으로 계속하기
    summary:
      label: 요약
      help: 채점 항목, 실수, 실패한 명령, 시간 보기
    solution:
      label: 풀이
      help: 모범 풀이 전체 보기
  results:
    statistics:
      label: 통계
      help: 분석, 역량별 점수, 이전 시험 보기
    nextSteps:
      label: 다음 단계
      help: 추천 항목으로 이동
    save:
      label: 저장
      help: 보고서를 마크다운 파일로 저장
    retry:
      label: 다시 풀기
      help: 문제를 랩으로 다시 풀기
  parts:
    step:
      label: 단계
      help: 이전 또는 다음 단계 선택. PgUp, PgDn 키는 10개씩 이동
    request:
      label: 요청
      help: 이전 또는 다음 요청 선택
    live:
      label: 실시간
      help: 실시간 활동 따라가기
    object:
      label: 오브젝트 보기
      help: 이 단계에서 변경된 오브젝트 보기
    stop:
      label: '{part} 중지'
    start:
      label: '{part} 시작'
    next:
      label: 다음 컴포넌트
    previous:
      label: 이전 컴포넌트
    all:
      label: 모든 단계
      help: 상태 업데이트 같은 사소한 단계도 표시
    fewer:
      label: 주요 단계만
    requests:
      label: 요청
      help: 컨테이너 간 네트워크 요청 보기
    components:
      label: 컴포넌트
  pages:
    search:
      label: 입력하여 검색
      help: 모든 페이지 검색
    open:
      label: 열기
      help: 선택한 페이지 열기
    all:
      label: 모든 페이지
    nextMatch:
      label: 다음 결과
    nextExample:
      label: 다음 예제
    previousExample:
      label: 이전 예제
    insert:
      label: 커서 위치에 삽입
    copy:
      label: 복사
      help: 선택한 예제를 클립보드에 복사
    paste:
      label: 프롬프트에 붙여넣기
    save:
      label: 파일로 저장
      help: 선택한 매니페스트를 홈 디렉터리에 파일로 저장
  editor:
    save:
      label: 저장
    exit:
      label: 나가기
      help: 나가기. 변경 사항이 있으면 저장할지 묻습니다
    cut:
      label: 잘라내기
      help: 줄 잘라내기. 반복하면 여러 줄
    paste:
      label: 붙여넣기
      help: 잘라낸 줄 붙여넣기
    undo:
      label: 실행 취소
    move:
      label: 줄, 페이지, 파일의 처음 또는 끝으로 이동
  mouseOff:
    label: 마우스 끄기
    help: 터미널이 마우스를 처리하도록 설정
  mouseOn:
    label: 마우스 켜기
    help: 앱에서 클릭, 스크롤, 텍스트 선택 사용

help:
  title: 키보드 단축키
  shortcut: 단축키
  action: 동작
  anyText: 텍스트 입력
  review: >-
    ✓ 표시는 채점 항목을 통과시킨 명령, ✗ 표시는 통과하던 항목을 실패하게 만든 명령, ! 표시는 실수 또는 실패한
    명령입니다. 점수는 해당 명령 이후부터 다음 변경 직전까지의 결과입니다.
  atPrompt: 프롬프트에서
  menu: 모든 화면에서 Ctrl-G 키를 누르면 사용 가능한 동작의 메뉴가 열립니다. 기능 키는 없어도 됩니다.
  home: 아래 단축키는 터미널이 있는 모든 화면에서 동작합니다.
  steps: >-
    [►1]처럼 번호가 붙은 명령은 자동으로 입력할 수 있습니다. 내용을 확인한 뒤 Enter를 눌러 실행하세요. 다음 명령을 입력하면
    실행하지 않은 명령은 대체됩니다. 프롬프트에서 `cka-lab check`로도 단계를 채점할 수 있습니다.
  baseHost: >-
    터미널은 `kubectl`(별칭 `k`)과 일반적인 셸 도구가 있는 `base` 호스트에서 시작합니다. 노드에 접속하려면 `ssh node01`, root가 되려면 `sudo -i` 명령을 실행하세요.


    `vim`, `nano`, `kubectl edit`, `less` 명령은 컴퓨터에 설치된 프로그램으로 시뮬레이션된 호스트의 파일을 엽니다. 설치된 편집기가 없으면 내장 편집기가 열립니다. vim에서 과제를
    보려면 `:Task` 명령을 실행하세요. Ctrl-Z 키로 편집기를 일시 중지하고 `fg` 명령으로 돌아갈 수 있습니다.
  examTask: >-
    터미널은 쿠버네티스 도구가 없는 `base` 호스트에서 시작합니다. 문제 위에 표시된 `ssh` 명령으로 해당 호스트에 접속하세요. 문제마다 호스트와 클러스터가 다릅니다. 다른 문제로 이동하면 변경 사항은
    저장되지만 실행 중인 셸 작업은 중지됩니다. `vim`, `nano`, `kubectl edit` 명령은 컴퓨터에 설치된 편집기를 사용합니다.
  notes: '메모는 자동으로 저장되고 모든 문제에서 공유되며 시험 보고서에 포함됩니다. 출력하려면 `cka-lab exam notes` 명령을 실행하세요.'
  grading: 각 문제는 시험이 끝난 시점의 상태로 채점됩니다. 채점이 끝나면 결과가 표시됩니다.
  drills: Enter 키를 누르면 선택한 라운드, 그룹 또는 드릴이 시작됩니다. 드릴 행에는 최고 기록과 목표 시간이 표시됩니다.
  drill: |
    명령을 실행할 때마다 채점되며, 목표를 달성하면 바로 다음 목표가 나옵니다. 드릴마다 클러스터는 새로 만들어지지만 명령 기록, 별칭, 변수는 유지됩니다. F4 키로도 풀이를 볼 수 있고 F6 키로 라운드를 종료할 수 있습니다.

    더 짧은 명령이 있으면 입력하지 않은 부분을 `^` 기호로 표시합니다. 포기하거나 목표 시간의 두 배를 넘기면 놓친 드릴이 됩니다. 놓친 드릴은 다음 라운드에서 먼저 나옵니다.
  prompt:
    complete: 단어 자동 완성. 두 번 누르면 후보 표시
    history: 명령 기록 탐색
    search: 명령 기록 검색
    line: 줄의 처음 또는 끝으로 이동
    word: 한 단어 뒤 또는 앞으로 이동
    cut: 이전 단어 또는 줄의 처음이나 끝까지 잘라내기, 붙여넣기
    lastWord: 이전 명령의 마지막 단어 삽입
    undo: 실행 취소
    interrupt: 실행 중인 명령 중단
    suspend: '명령 일시 중지. `bg` 또는 `fg` 명령으로 재개'
    clear: 터미널 지우기
    exit: 셸 종료. 마지막 셸을 종료하면 터미널이 닫힙니다
    scroll: 터미널 스크롤. 마우스 휠도 사용할 수 있습니다
  labCommands: '프롬프트에서 `cka-lab check`, `cka-lab hint`, `cka-lab task`, `cka-lab next` 명령을 실행할 수도 있습니다.'

drills:
  search: '검색:'
  mixed: 모든 그룹의 짧은 시간제한 과제입니다. 놓친 드릴, 새 드릴, 복습할 드릴 순서로 나옵니다.
  missed: 포기했거나 목표 시간의 두 배를 넘긴 드릴입니다.
  noMatch: '"{query}" 검색어와 일치하는 드릴이 없습니다.'
  preparing: 드릴을 준비하는 중...
  busy: 명령이 아직 실행 중입니다. Ctrl-C 키로 중단하세요.

labs:
  title: 'cka-lab: 랩'
  total: '랩 {count}개, {solved}개 해결'
  matches: '랩 {total}개 중 {count}개 일치'
  filter: 필터
  placeholder: '영어로 주제 입력(예: pvc, taint)'
  all: 전체
  none: 사용할 수 있는 랩이 없습니다.
  noMatch: '"{query}"에 해당하는 랩이 없습니다. Esc를 눌러 필터를 지우세요.'
  noMatchForFilters: 필터에 해당하는 랩이 없습니다. Esc를 눌러 필터를 지우세요.
  moreLines: '{count}줄 더 있음'

dashboard:
  well: '노드 {nodes}개와 파드 {pods}개가 모두 정상입니다.'
  wrong: '비정상: 노드 {allNodes}개 중 {nodes}개, 파드 {allPods}개 중 {pods}개.'
  missing: '누락: {what}.'
  homeless: 노드에 할당되지 않은 파드
  trouble: '마지막으로 확인된 상태입니다({trouble}).'

tutorial:
  title: '{title}, {of}단계 중 {n}단계'
  type: '프롬프트에 다음 명령을 입력하고 Enter 키를 누르세요.'
  typeEach: '프롬프트에 다음 명령을 한 줄씩 입력하고 Enter 키를 누르세요.'
  wait: '이 단계에는 명령이 없습니다. Ctrl-G s 키를 누르면 대기 시간을 건너뜁니다.'
  already: 이미 완료된 단계입니다. 계속하려면 Ctrl-G n 키를 누르세요.
  notYet: '아직 완료되지 않은 단계입니다. 튜토리얼을 나가려면 Ctrl-G x 키를 누르세요.'
  impossible: '튜토리얼에는 node01 노드와 node02 노드가 있는 클러스터가 필요합니다. `cka-lab cluster new` 명령으로 생성하세요.'
  missing: '아직 완료되지 않았습니다. 필요한 상태: {what}.'
  differs: '설정이 다른 오브젝트가 이미 있습니다. 삭제한 뒤 다시 생성하세요.'
  away: 현재 {host} 호스트에 접속해 있습니다. 먼저 `exit` 명령을 실행하세요.
  confirmRestart: 샌드박스 클러스터를 삭제하고 다시 시작할까요?
  repairs: '튜토리얼에서 변경한 내용이 아직 클러스터에 영향을 줍니다. 되돌리려면 샌드박스 터미널에서 다음 명령을 실행하세요.'
  connect: '이 단계는 {host} 호스트에서 실행합니다. 먼저 `ssh {host}` 명령을 실행하세요.'
  unexpectedOutput: 아직 완료되지 않았습니다. 명령을 확인하거나 잠시 후 다시 실행하세요.
  challenge: '명령을 직접 작성하세요. 힌트를 보려면 Ctrl-G h 키를 누르세요.'
  hint: '힌트: {hint}'
  answer: '정답 예시:'
  list:
    title: 'cka-lab: 튜토리얼'
    intro: 튜토리얼은 샌드박스 클러스터에서 한 번에 한 주제씩 가르칩니다. 쿠버네티스가 처음이라면 순서대로 진행하세요.
    note: '{total}개 중 {count}개 완료'
    minutes: '{count}분'
    new: 시작 전
    started: '{n}/{of}단계'
    finished: 완료
  finished:
    title: 'cka-lab: 튜토리얼 완료'
    heading: '"{title}" 튜토리얼을 마쳤습니다.'
    cleaned: 이 튜토리얼의 오브젝트를 샌드박스 클러스터에서 삭제했습니다.
    drills: '이 명령을 연습하는 짧은 문제 {count}개'
    lab: '{title}, {count}분'
    following: '{title}, {count}분'
  goOn: '{of}단계 중 {n}단계부터 계속'
  home: '쿠버네티스가 처음이라면: 10분 만에 기초 익히기'
# 시험 화면
exam:
  title:
    list: 'cka-lab: 시험'
    custom: 'cka-lab: 맞춤 시험'
    tasks: 'cka-lab: 시험 문제'
    notes: 시험 메모(자동 저장)
    grading: 'cka-lab: 채점 중'
    results: 'cka-lab: {title} 결과'
    practiceResults: 'cka-lab: {title} 결과(연습)'
  confirm:
    start: '{minutes}분 시험을 시작할까요? 일시 중지할 수 없습니다.'
    practice: '{minutes}분 시험을 시작할까요?'
    discard: '"{title}" 랩을 중단하고 {minutes}분 시험을 시작할까요?'
    finish: 시험을 제출하고 결과를 볼까요?
    finishEarly: '시험을 제출할까요? 완료로 표시하지 않은 문제가 {count}개 있습니다.'
  clock:
    left: '{time} 남음'
    paused: '{left}, 일시 중지됨'
    warning: '{minutes}분 남았습니다'
    over: 시간 종료
  intro: 모의시험은 제한 시간이 있으며 모든 영역을 다룹니다. 문제마다 클러스터가 다르고, 제출하면 채점됩니다. 합격 점수는 100점 만점에 66점입니다.
  customIntro: 시험 주제를 선택하세요. 선택하지 않으면 모든 주제가 포함됩니다. 제한 시간은 실제 시험의 속도에 맞춰집니다.
  practiceMode: 연습 모드(일시 중지 가능)
  failedOnly: 지난번에 완전히 풀지 못한 랩만
  summary: '문제 {count}개, 완료 {done}개, 표시 {flagged}개'
  preparing: 문제를 준비하는 중...
  grading: '문제 {n}/{of} 채점 중...'
  firstTask: 첫 번째 문제입니다.
  lastTask: 마지막 문제입니다.
  pausing: 일시 중지하는 중...
  resuming: 재개하는 중...
  isPaused: 시험이 일시 중지되었습니다. 재개하려면 p 키를 누르세요.
  cannotPause: 연습 시험만 일시 중지할 수 있습니다.
  finishedElsewhere: 다른 창에서 시험이 제출되었습니다.
  continuedElsewhere: 다른 창에서 시험이 진행되었습니다.
  reportSaved: '보고서를 {path} 파일에 저장했습니다.'
  reportNotSaved: '보고서를 저장할 수 없습니다: {reason}'

# 튜토리얼 번역. 영어 원문은 labs/tutorials/에 있습니다.
tutorialText:
  first:
    title: 쿠버네티스의 작동 방식
    summary: 디플로이먼트를 생성하고 노드 장애를 일으켜, 컴포넌트가 의도한 상태를 복구하는 과정을 살펴봅니다.
    steps:
      ask:
        title: 디플로이먼트 생성하기
        text: >-
          쿠버네티스는 노드라고 부르는 여러 머신에서 컨테이너를 실행합니다. 사용자는 컨테이너를 직접 시작하지 않고 의도한 상태를 선언합니다.
          nginx 웹 서버의 레플리카(복제본)가 2개인 hello 디플로이먼트를 생성하세요.
        explanation: >-
          이 명령은 의도한 상태를 디플로이먼트 오브젝트로 저장했을 뿐이고, 나머지는 쿠버네티스 컴포넌트가 처리했습니다. 컨트롤러가 파드(실행
          중인 레플리카) 2개를 생성하고, 스케줄러가 각 파드를 노드에 할당하고, 그 노드의 kubelet이 파드를 시작했습니다. 이 컴포넌트들은 서로
          호출하지 않고 API 서버의 변경 사항을 감시합니다. Ctrl-G v 키로 컴포넌트의 동작을, Ctrl-G d 키로 노드와 파드를 볼 수 있습니다.
      replace:
        title: 삭제된 파드는 대체됩니다
        text: >-
          파드 2개를 모두 삭제하고 결과를 확인하세요. `-l app=hello` 셀렉터는 app=hello 레이블이 있는 모든 파드를 선택합니다. 이 레이블은
          디플로이먼트가 파드에 추가합니다.
        explanation: >-
          두 파드가 삭제되자마자 대체되었습니다. `kubectl get pods` 명령을 실행하면 방금 생성된 파드 2개가 보입니다. 의도한 상태는 여전히
          레플리카 2개입니다. 컨트롤러는 의도한 상태와 현재 상태를 계속 비교하여 부족한 파드를 생성합니다.
      cordon:
        title: 노드 차단(cordon)하기
        text: >-
          node01 노드에 유지보수가 필요합니다. 먼저 새 파드가 이 노드에 스케줄링되지 않도록 하세요. 이 작업을 cordon이라고 합니다.
        explanation: >-
          node01 노드가 SchedulingDisabled 상태가 되었습니다(`kubectl get nodes` 또는 Ctrl-G d). 기존 파드는 계속 실행됩니다. 새 파드의 노드를
          선택하는 스케줄러는 이제부터 node01 노드를 제외합니다.
      drain:
        title: 노드 드레인(drain)하기
        text: >-
          이제 node01 노드에서 실행 중인 파드를 축출하세요. 이 작업을 드레인이라고 합니다. 두 플래그는 모든 노드에서 실행되는 데몬셋 파드를
          건너뛰고, 임시(emptyDir) 데이터의 삭제를 허용합니다.
        explanation: >-
          이제 node01 노드에는 hello 파드가 없습니다. 파드는 노드 사이를 이동하지 않습니다. 축출된 파드는 삭제되었고, 컨트롤러가 생성한 대체
          파드를 스케줄러가 node02 노드에 할당했습니다. 이제 node01 노드를 종료해도 애플리케이션에 영향이 없습니다.
      uncordon:
        title: 노드 차단 해제(uncordon)하기
        text: 유지보수가 끝났습니다. node01 노드에 새 파드가 다시 스케줄링되도록 하세요.
        explanation: >-
          의도한 레플리카 2개가 이미 실행 중이므로 파드는 돌아오지 않습니다. node01 노드에는 새 파드만 스케줄링될 수 있습니다. 지금 두
          레플리카는 모두 node02 노드에 있고, 다음 단계에서 node02 노드에 장애가 발생합니다.
      silence:
        title: 노드 장애 재현하기
        text: >-
          kubelet은 모든 노드에서 실행되는 에이전트로, 노드의 파드를 시작하고 10초마다 하트비트를 보냅니다. node02 노드의 kubelet을
          중지하세요. 클러스터에서는 노드 장애처럼 보입니다.
        explanation: >-
          아직 달라진 것은 없습니다. 처음 40초 동안 `kubectl get nodes` 명령은 node02 노드를 Ready로 표시합니다. 컨트롤 플레인(클러스터를
          관리하는 컴포넌트)은 노드를 폴링하지 않고 하트비트를 기다리며, 유예 기간이 지나야 노드에 접근할 수 없다고 판단합니다.
      lost:
        title: 40초 후
        text: 40초 동안 기다리며 node02 노드의 상태를 확인하세요(`kubectl get nodes` 또는 Ctrl-G d).
        explanation: >-
          40초 동안 하트비트가 없어 node02 노드가 NotReady 상태가 되었습니다(최신 버전의 기본값은 50초). 컨트롤 플레인은 노드가 다운되었는지
          네트워크 연결만 끊겼는지 알 수 없으므로 아직 파드를 축출하지 않습니다.
      forsaken:
        title: 5분 후
        text: >-
          노드가 복구될 수도 있으므로 기본적으로 5분 동안은 파드를 축출하지 않습니다. 5분이 지날 때까지 기다리세요.
        explanation: >-
          node02 노드의 파드가 축출되었고, node01 노드에서 대체 파드 2개가 실행 중입니다(`kubectl get pods -o wide`). 기존 파드는 아직
          Terminating 상태로 표시됩니다. 컨테이너가 중지되었는지는 node02 노드의 kubelet만 확인할 수 있는데, kubelet이 중지되어 있기
          때문입니다.
      return:
        title: 노드 복구하기
        text: node02 노드의 kubelet을 다시 시작하세요.
        explanation: >-
          kubelet은 기존 파드가 삭제 대상임을 확인하고, 컨테이너를 중지한 뒤 API 서버에 보고했습니다. 파드는 목록에서 사라졌고 node02 노드는
          Ready 상태입니다. 수동으로 정리할 필요는 없습니다.
      keys:
        title: etcd 살펴보기
        text: >-
          모든 오브젝트는 controlplane 노드의 키-값 저장소인 etcd에 저장됩니다. 튜토리얼이 제공하는 `etcd-keys` 스크립트로 키를 조회하세요.
          `| tee keys` 부분은 출력을 keys 파일에도 저장합니다.
        explanation: >-
          각 오브젝트의 키는 파일 경로와 비슷하며 리소스 타입, 네임스페이스(여기서는 default), 이름으로 구성됩니다. 앞에서 생성한
          디플로이먼트의 키는 `/registry/deployments/default/hello`입니다. etcd에 클러스터의 전체 상태가 있으므로, 클러스터를 백업하려면
          etcd를 백업합니다.
      copy:
        title: 두 사용자가 같은 오브젝트 수정하기
        text: >-
          두 사용자가 같은 오브젝트를 동시에 변경하면 어떻게 되는지 알아봅니다. 첫 번째 사용자가 되어, 수정할 수 있도록 디플로이먼트를 파일로
          저장하세요.
        explanation: >-
          파일에는 resourceVersion 필드가 있습니다(`grep resourceVersion mine.yaml`). 이 값은 디플로이먼트가 업데이트될 때마다 바뀌므로 어느
          버전을 저장했는지 나타냅니다.
      overtake:
        title: 두 번째 사용자가 먼저 업데이트하기
        text: 두 번째 사용자가 되어 디플로이먼트의 레플리카를 3개로 스케일링하세요.
        explanation: >-
          이제 디플로이먼트의 레플리카는 3개이고 resourceVersion도 바뀌었습니다. 파일에는 여전히 레플리카 2개와 이전 resourceVersion이
          있습니다.
      refused:
        title: 업데이트 충돌 일으키기
        text: >-
          다시 첫 번째 사용자가 되어 디플로이먼트를 파일의 내용으로 교체하세요. `2>&1 | tee answer` 부분은 응답을 answer 파일에도 저장합니다.
        explanation: >-
          API 서버가 "the object has been modified" 오류로 업데이트를 거부했습니다. 거부하지 않았다면 세 번째 레플리카가 경고 없이 삭제되었을
          것입니다. 쿠버네티스는 오브젝트를 잠그지 않습니다. resourceVersion이 오래된 클라이언트는 충돌 오류를 받고, 오브젝트를 다시 읽은 뒤
          재시도합니다. 이를 낙관적 동시성 제어라고 하며 대부분의 컴포넌트가 사용합니다.
      elect:
        title: 리더 선출
        text: >-
          스케줄러가 없으면 새 파드가 시작되지 않으므로 node01 노드에 예비 스케줄러를 시작해 두었습니다. 리스(Lease)를 보유한 리더만
          동작합니다. 매니페스트(파드를 정의하는 파일)를 옮겨 첫 번째 스케줄러를 중지하세요.
        explanation: >-
          이제 두 번째 스케줄러가 리더입니다. `kubectl get lease -n kube-system kube-scheduler` 명령을 실행하고 HOLDER 열을 확인하세요. 리더는
          몇 초마다 리스를 갱신해야 하며, 리스가 만료되면 예비 스케줄러가 리스를 획득합니다.
      restore:
        title: 첫 번째 스케줄러 복구하기
        text: >-
          첫 번째 스케줄러의 매니페스트를 원래 위치로 옮기세요. 두 번째 스케줄러는 리스를 갱신하는 동안 계속 리더입니다. 그다음 매니페스트를
          삭제하여 두 번째 스케줄러를 중지하세요.
        explanation: >-
          controlplane 노드의 스케줄러가 다시 리더가 되었습니다. 컨트롤 플레인 노드가 3개인 고가용성 클러스터에서는 리더의 노드가 재시작될
          때마다 이와 같은 장애 조치가 일어납니다.
      service:
        title: 서비스로 파드 노출하기
        text: >-
          새 파드는 매번 새 IP 주소를 받으므로 클라이언트는 파드 주소에 의존할 수 없습니다. 모든 hello 파드에 고정된 주소 하나를 제공하는
          서비스를 생성하세요.
        explanation: >-
          `kubectl get service hello` 명령을 실행하면 CLUSTER-IP 열에 주소가 표시됩니다. 이 주소는 어떤 파드나 노드에도 속하지 않는 가상 IP
          주소입니다. 이 주소로 보낸 요청이 파드에 도달하는 방법은 다음 단계에서 살펴봅니다.
      rules:
        title: 서비스의 iptables 규칙 살펴보기
        text: >-
          kube-proxy는 모든 노드에서 실행되며, 서비스마다 패킷 전달(iptables) 규칙을 노드의 커널에 추가합니다. node01 노드에서 hello 서비스의
          규칙을 조회하세요.
        explanation: >-
          파드마다 규칙이 하나씩 있고, 화살표 뒤가 파드의 주소입니다. 첫 번째 규칙은 연결의 3분의 1(probability 0.33)에, 두 번째 규칙은
          나머지의 절반에, 마지막 규칙은 남은 전부에 적용됩니다. 트래픽은 프록시 프로세스를 거치지 않고 커널이 파드로 직접 전달합니다. 모든
          노드에 같은 규칙이 있습니다.
      tidy:
        title: 정리하기
        text: 디플로이먼트와 서비스를 삭제하세요.
        explanation: >-
          디플로이먼트를 삭제하면 파드도 삭제되고, 서비스를 삭제하면 규칙도 제거됩니다. 이것이 쿠버네티스의 동작 방식입니다. 사용자가 의도한
          상태를 선언하면 컴포넌트가 클러스터를 그 상태에 맞춥니다. Ctrl-G n 키를 눌러 튜토리얼을 마치세요.
    expectations:
      two: 레플리카가 2개인 hello 디플로이먼트
      nginx: nginx 이미지를 사용하는 컨테이너
      able: 시작할 수 있는 hello 파드 2개. 시작하지 못하는 원인은 이벤트에서 확인하세요
      ready: 준비된 hello 파드 2개(몇 초 걸립니다)
      younger: 기존 파드를 대체하는 새 파드 2개
      closed: SchedulingDisabled 상태인 node01 노드
      emptied: 데몬셋 파드와 스태틱 파드만 남은 node01 노드
      moved: node02 노드에서 준비된 hello 파드 2개(몇 초 걸립니다)
      opened: SchedulingDisabled 상태가 해제된 node01 노드
      silent: node02 노드의 kubelet 중지
      lost: NotReady 상태인 node02 노드(약 40초 걸립니다)
      elsewhere: 다른 노드에서 실행 중인 hello 파드 2개(약 5분 걸립니다)
      awake: node02 노드의 kubelet 실행
      back: Ready 상태인 node02 노드(몇 초 걸립니다)
      cleaned: 기존 파드 삭제(몇 초 걸립니다)
      keys: keys 파일에 저장된 디플로이먼트의 etcd 키
      copied: mine.yaml 파일에 저장된 디플로이먼트 매니페스트
      three: 레플리카가 3개인 hello 디플로이먼트
      refused: answer 파일에 저장된 충돌 오류
      away: 첫 번째 스케줄러의 매니페스트를 /etc/kubernetes/manifests 밖으로 이동
      second: '두 번째 스케줄러가 리스를 보유(Ctrl-G s 키: 대기 건너뛰기)'
      restored: 첫 번째 스케줄러의 매니페스트를 /etc/kubernetes/manifests로 복원
      alone: node01 노드에서 두 번째 스케줄러의 매니페스트 삭제
      first: '첫 번째 스케줄러가 리스를 보유(Ctrl-G s 키: 대기 건너뛰기)'
      service: 포트가 80인 hello 서비스
      rules: rules 파일에 저장된 hello 서비스의 iptables 규칙
      undeployed: hello 디플로이먼트 삭제
      unserved: hello 서비스 삭제
  inspect:
    title: 클러스터 살펴보기
    summary: kubectl get으로 오브젝트를 찾고, describe와 logs로 조사하고, 출력 형식을 선택합니다.
    steps:
      nodes:
        title: 노드 목록 보기
        text: >-
          kubectl은 쿠버네티스의 명령줄 클라이언트입니다. 명령은 대부분 `kubectl 동사 타입 [이름]` 형식이며, `get`은
          오브젝트를 나열합니다. 클러스터를 구성하는 컴퓨터인 노드부터 나열하세요.
        explanation: >-
          한 행이 노드 하나입니다. STATUS가 `Ready`이면 파드를 실행할 수 있습니다. 역할이 `control-plane`인 노드는
          클러스터를 관리하는 컴포넌트를 실행합니다. 나머지 둘은 애플리케이션을 실행하는 워커 노드입니다.
      namespaces:
        title: 네임스페이스 목록 보기
        text: >-
          네임스페이스는 팀이나 애플리케이션별로 오브젝트를 묶는 이름 있는 그룹입니다. 네임스페이스를 나열하세요. 모든
          타입에 같은 동사를 사용합니다.
        explanation: >-
          `kube-system`에는 쿠버네티스 자체의 컴포넌트가 있고, 네임스페이스를 지정하지 않으면 `default`가 사용됩니다.
          `bookshop`은 이 튜토리얼이 추가했습니다. 많은 타입에 짧은 이름이 있고 `k`는 kubectl의 별칭이므로 `k get ns`도
          같은 명령입니다.
      pods:
        title: 네임스페이스의 파드 목록 보기
        text: >-
          파드는 한 노드에서 함께 실행되는 하나 이상의 컨테이너입니다. `kubectl get pods`는 `default` 네임스페이스만
          조회합니다. 다른 네임스페이스는 `-n`으로 선택하세요.
        explanation: >-
          READY는 파드의 컨테이너 수입니다. `1/1`은 하나 중 하나가 준비되었다는 뜻입니다. STATUS는 처음 몇 초 동안
          `ContainerCreating`이었다가 `Running`이 됩니다. RESTARTS는 컨테이너의 재시작 횟수입니다. 오브젝트가 보이지
          않으면 네임스페이스부터 확인하세요.
      all:
        title: 모든 네임스페이스에서 찾기
        text: >-
          오브젝트의 위치를 모르면 `-A`(모든 네임스페이스)를 사용합니다. 목록이 길기 때문에 `grep`으로 걸러서 클러스터의
          DNS 서버인 CoreDNS를 찾으세요.
        explanation: >-
          `-A`를 사용하면 첫 번째 열에 네임스페이스가 표시됩니다. CoreDNS 파드 2개는 `kube-system`에 있습니다. `-A`는
          검색용입니다. 이 파드를 이름으로 다루려면 여전히 `-n kube-system`이 필요합니다.
      labels:
        title: 레이블로 선택하기
        text: >-
          레이블은 오브젝트에 붙이는 키-값 쌍입니다. `-l`은 특정 레이블이 있는 오브젝트를 선택하고, `--show-labels`는
          레이블을 출력합니다.
        explanation: >-
          `web`의 레이블은 `tier=frontend`이므로 `cache`와 `worker`만 표시됩니다. 쿠버네티스도 레이블을 같은 방식으로
          사용합니다. 예를 들어 서비스는 트래픽을 받을 파드를 레이블 셀렉터로 찾습니다.
      describe:
        title: 파드의 상세 정보 보기
        text: >-
          `get`은 오브젝트마다 한 줄을 출력합니다. `describe`는 오브젝트의 상세 정보와 최근 이벤트를 출력합니다. `web`
          파드의 상세 정보를 확인하세요.
        explanation: >-
          맨 끝의 Events부터 읽으세요. 스케줄러가 파드를 노드에 할당했고, 그 노드의 kubelet이 이미지를 가져와 컨테이너를
          시작했습니다. 파드가 시작되지 않는 이유는 대개 여기에 있습니다. Shift-↑ 키로 올라가면 파드의 노드, 레이블,
          이미지, 상태를 볼 수 있습니다.
      logs:
        title: 로그 읽기
        text: >-
          이벤트는 쿠버네티스가 파드에 한 일을, 로그는 애플리케이션이 출력한 내용을 보여 줍니다. `logs`에는 타입 없이
          파드 이름만 지정합니다.
        explanation: >-
          컨테이너의 표준 출력과 표준 오류입니다. 주문 1002가 실패했지만 파드는 `Running`입니다. 쿠버네티스는 로그를
          해석하지 않습니다. `--tail=10`은 마지막 10줄을 출력하고, `-f`는 새 줄을 계속 출력하고, `-c 이름`은 여러
          컨테이너 중 하나를 선택합니다.
      wide:
        title: 열 더 보기
        text: '`-o` 플래그는 출력 형식을 선택합니다. `-o wide`는 표에 열을 추가합니다.'
        explanation: >-
          IP 열에는 파드의 IP 주소가, NODE 열에는 파드가 실행되는 노드가 표시됩니다. 창이 좁으면 각 행이 두 줄로
          나뉩니다.
      yaml:
        title: 오브젝트 전체 보기
        text: >-
          표는 요약입니다. `-o yaml`은 API 서버가 반환하는 오브젝트를 그대로 출력합니다. 내용이 길기 때문에 `head`로
          앞부분만 표시하세요.
        explanation: >-
          `apiVersion`과 `kind`는 타입을 나타내고, `metadata`에는 이름, 네임스페이스, 레이블이 있습니다. 그 뒤에 두
          부분이 더 있습니다. `spec`은 사용자가 작성하는 의도한 상태이고, `status`는 쿠버네티스가 보고하는 현재
          상태입니다. `| head -11` 없이 실행하면 볼 수 있습니다.
      jsonpath:
        title: 필드 하나 추출하기
        text: >-
          `-o jsonpath`는 지정한 필드만 출력합니다. YAML 안의 경로를 점으로 이어서 씁니다. 파드의 IP 주소는 `status`의
          `podIP` 필드입니다.
        explanation: >-
          주소만 출력되고, `{"\n"}`이 줄을 바꿉니다. 시험에는 값이나 로그를 파일에 저장하는 문제가 자주 나옵니다. 명령
          뒤에 `> 파일`을 붙이고, `cat 파일`로 결과를 확인하세요.
      challenge:
        title: '직접 해 보기: 파드를 찾아 로그 저장하기'
        text: >-
          클러스터 어딘가에서 `app=ledger` 레이블이 있는 파드가 실행 중입니다. 이 파드를 찾아 로그를 홈 디렉터리의
          `ledger.log` 파일에 저장하세요.
        explanation: >-
          오브젝트를 찾고, 조사하고, 결과를 저장했습니다. 거의 모든 문제가 이렇게 시작합니다. `get`으로 무엇이 있는지
          보고, `describe`로 상세 정보와 이벤트를, `logs`로 애플리케이션의 출력을 확인합니다.
        hints: '`-A`와 `-l`로 파드의 이름과 네임스페이스를 찾은 다음, `kubectl logs`의 출력을 `>`로 리다이렉션하세요.'
    expectations:
      log: '`~/ledger.log` 파일에 저장된 파드의 로그'
  pods:
    title: 파드와 매니페스트
    summary: 파드를 실행하고, 매니페스트를 생성하고, kubectl apply로 파드를 변경합니다.
    steps:
      run:
        title: 파드 실행하기
        text: >-
          파드는 쿠버네티스의 최소 실행 단위로, IP 주소를 공유하는 하나 이상의 컨테이너입니다. 컨테이너는 애플리케이션
          패키지인 이미지로 시작합니다. nginx 웹 서버 이미지로 `homepage` 파드를 실행하세요.
        explanation: >-
          `pod/homepage created`는 API 서버가 파드를 저장했다는 뜻일 뿐입니다. 그 뒤에 스케줄러가 노드를 선택하고, 그
          노드의 kubelet이 이미지를 가져와 컨테이너를 시작했습니다. `kubectl get pods`로 `Running` 상태를 확인하세요.
          이미지 이름에서 콜론 뒤는 버전을 선택하는 태그입니다.
      exec:
        title: 컨테이너에서 명령 실행하기
        text: >-
          `kubectl exec`는 컨테이너 안에서 명령을 실행합니다. `--` 뒤가 실행할 명령입니다. nginx의 버전을 확인하세요.
        explanation: >-
          버전이 이미지의 태그와 일치합니다. 명령은 자체 파일과 프로그램이 있는 컨테이너 안에서 실행되었습니다. 대화형
          셸은 `kubectl exec -it homepage -- sh`로 열고 `exit`로 나옵니다.
      delete:
        title: 파드 삭제하기
        text: 파드를 삭제하세요. 이 명령은 컨테이너가 중지될 때까지 기다립니다.
        explanation: >-
          파드가 사라졌고 다시 생성되지 않습니다. 설정도 명령에만 있었으므로 함께 사라졌습니다. 오브젝트의 정의를
          보관하려면 오브젝트를 기술하는 YAML 파일인 매니페스트를 작성합니다.
      generate:
        title: 매니페스트 생성하기
        text: >-
          매니페스트를 처음부터 작성할 일은 드뭅니다. `--dry-run=client`를 사용하면 kubectl이 오브젝트를 구성만 하고
          생성하지 않으며, `-o yaml`은 이를 출력합니다. 결과를 파일에 저장하세요.
        explanation: >-
          `>`가 출력을 파일로 보냈으므로 아무것도 표시되지 않고, 파드도 아직 없습니다. 시험에서 매니페스트를 시작하는
          가장 빠른 방법입니다. `kubectl create`와 `kubectl expose`에도 사용할 수 있습니다.
      read:
        title: 매니페스트 읽기
        text: 파일을 출력하세요. YAML에서 들여쓰기는 필드의 소속을 나타내고, 대시는 목록의 항목을 시작합니다.
        explanation: >-
          맨 위의 `apiVersion`과 `kind`는 타입을 나타냅니다. `metadata`에는 이름과 `run: blog` 레이블이 있습니다.
          `spec`은 의도한 상태로, `containers` 목록의 각 항목에 `image`와 `name`이 있습니다. `status`는 쿠버네티스가
          채우고, 생략한 필드에는 기본값이 적용됩니다.
      apply:
        title: 매니페스트 적용하기
        text: '`kubectl apply`는 클러스터를 파일의 내용에 맞춥니다. 오브젝트가 없으면 생성합니다.'
        explanation: >-
          `pod/blog created`가 출력됩니다. `kubectl run`과 달리 이 명령은 반복해도 안전합니다. 파드가 이미 있으면
          `apply`는 파일과 다른 부분만 변경합니다.
      update:
        title: 매니페스트 변경하기
        text: 레이블을 바꾸고 파일을 다시 적용하세요. `sed` 대신 `vim`이나 `nano`로 편집해도 됩니다.
        explanation: >-
          이번에는 `pod/blog configured`가 출력됩니다. `apply`가 새 레이블을 추가하고 파일에서 사라진 레이블을
          제거했으며, 컨테이너는 계속 실행 중입니다. `kubectl get pods --show-labels`로 확인하세요.
      explain:
        title: 필드 찾아보기
        text: >-
          `kubectl explain`은 매니페스트의 모든 필드를 설명하며 시험에서도 사용할 수 있습니다. 파드의 `spec`에 있는
          `restartPolicy`를 찾아보세요.
        explanation: >-
          필드의 설명과 가능한 값(`Always`, `Never`, `OnFailure`)이 표시됩니다. 기본값인 `Always`에서는 컨테이너가
          종료될 때마다 kubelet이 재시작합니다. 필드 이름을 모르면 `kubectl explain pod.spec`으로 목록을 확인하세요.
      immutable:
        title: 거부되는 변경
        text: 재시작 정책을 `Never`로 바꾸고 파일을 다시 적용하세요. 오류가 발생합니다.
        explanation: >-
          `pod updates may not change fields` 오류는 이미지 등 몇몇 필드만 변경할 수 있다는 뜻입니다. `-`와 `+`가 붙은
          줄이 거부된 변경입니다. 파드의 `spec`은 대부분 불변이어서 생성한 뒤에는 바꿀 수 없습니다.
      replace:
        title: 파드 교체하기
        text: >-
          불변 필드를 바꾸려면 파드를 삭제하고 다시 생성합니다. `replace --force`는 두 작업을 모두 수행합니다.
        explanation: >-
          기존 파드가 삭제되고 이름이 같은 새 파드가 생성되었습니다. 그 사이에 애플리케이션은 중단되었습니다. 다음
          튜토리얼에서는 중단 없이 파드를 교체하는 디플로이먼트를 배웁니다.
      challenge:
        title: '직접 해 보기: 파드 생성하기'
        text: >-
          `redis:7` 이미지를 실행하고 `tier=cache` 레이블이 있는 `sessions` 파드를 생성하세요. 명령 하나로 해도 되고
          매니페스트를 사용해도 됩니다.
        explanation: >-
          파드가 실행 중입니다. 플래그로 충분하면 명령 하나를 사용하세요. 그렇지 않으면 `--dry-run=client -o yaml`로
          매니페스트를 생성하고 편집해서 적용하세요.
        hints: >-
          `kubectl run`에는 `--labels` 플래그가 있습니다. 기존 파드에는 `kubectl label`로 레이블을 붙일 수 있습니다.
    expectations:
      homepage: nginx:1.27 이미지를 사용하는 homepage 파드
      ready: 준비된 파드(몇 초 걸립니다)
      deleted: homepage 파드 삭제
      generated: '`tutorial/blog.yaml` 파일에 저장된 blog 파드의 매니페스트'
      blog: blog 파드 생성
      updated: tier=web 레이블이 있는 blog 파드
      replaced: 재시작 정책이 Never인 blog 파드
      sessions: redis:7 이미지를 사용하는 sessions 파드
      label: sessions 파드의 tier=cache 레이블
  deployments:
    title: 디플로이먼트
    summary: 여러 레플리카를 유지하고, 스케일링하고, 새 버전을 롤아웃하고, 잘못된 버전을 롤백합니다.
    steps:
      create:
        title: 디플로이먼트 생성하기
        text: >-
          직접 생성한 파드는 삭제되어도 대체되지 않습니다. 디플로이먼트는 레플리카라고 부르는 동일한 파드를 정해진
          수만큼 유지합니다. 레플리카가 2개인 디플로이먼트를 생성하세요.
        explanation: >-
          디플로이먼트에는 레플리카 수와 파드 템플릿이 저장되며, 모든 파드는 이 템플릿으로 생성됩니다. kubectl이
          템플릿에 `app=catalog` 레이블을 추가했습니다. 디플로이먼트는 이 레이블로 자신의 파드를 식별합니다.
      owned:
        title: 생성된 오브젝트 보기
        text: >-
          세 가지 타입을 한 번에 나열하세요. `deploy`는 디플로이먼트의, `rs`는 레플리카셋의 짧은 이름입니다.
        explanation: >-
          디플로이먼트가 레플리카셋을 생성했고, 레플리카셋이 파드를 생성했습니다. 각 이름은 소유자의 이름으로
          시작합니다. 레플리카셋은 템플릿의 한 버전에 해당하는 파드를 유지합니다. 디플로이먼트의 READY `2/2`는 두
          레플리카가 모두 준비되었다는 뜻입니다.
      scale:
        title: 디플로이먼트 스케일링하기
        text: 더 많은 트래픽을 처리하려면 의도한 레플리카 수를 변경합니다.
        explanation: >-
          파드가 2개인데 3개가 필요하므로 레플리카셋이 하나를 생성했습니다. 파드가 삭제되거나 노드에 장애가 생겨도
          똑같이 동작합니다. `kubectl get pods`를 실행해 AGE 열의 값을 비교해 보세요.
      update:
        title: 새 버전 롤아웃하기
        text: >-
          파드 템플릿의 이미지를 변경하세요. 인자는 `컨테이너=이미지` 형식입니다. kubectl은 이미지 이름을 따서 컨테이너
          이름을 `nginx`로 정했습니다.
        explanation: >-
          파드 템플릿을 변경하면 롤아웃이 시작됩니다. 기본 방식은 롤링 업데이트입니다. 디플로이먼트는 새 파드를
          시작하고, 그 파드가 준비된 뒤에야 기존 파드를 삭제합니다. 그동안에도 애플리케이션을 계속 사용할 수 있습니다.
      status:
        title: 롤아웃 기다리기
        text: >-
          `image updated`는 새 버전이 작동한다는 뜻이 아닙니다. `rollout status`는 모든 레플리카가 교체될 때까지
          기다립니다.
        explanation: >-
          마지막 줄은 `successfully rolled out`입니다. 롤아웃이 진행 중이었다면 그 위에 각 단계가 표시됩니다.
          디플로이먼트를 변경할 때마다 이 명령으로 확인하세요.
      replicasets:
        title: 버전마다 레플리카셋 하나
        text: 레플리카셋을 다시 나열하세요.
        explanation: >-
          이제 2개입니다. 롤아웃이 새 레플리카셋을 3으로 늘리고 기존 레플리카셋을 0으로 줄였습니다. 디플로이먼트는 기존
          레플리카셋을 되돌아갈 수 있는 리비전으로 보관합니다. 리비전 목록은 `kubectl rollout history deployment
          catalog`로 확인합니다.
      break:
        title: 잘못된 버전 롤아웃하기
        text: 실수하면 어떻게 되는지 확인해 봅니다. 존재하지 않는 이미지 태그를 설정하세요.
        explanation: >-
          kubectl은 전과 같이 `image updated`를 출력합니다. API 서버는 이미지가 존재하는지 확인하지 않습니다. 문제는
          노드가 이미지를 가져올 때에야 드러납니다.
      stuck:
        title: 멈춘 롤아웃
        text: 파드를 나열해 롤아웃이 어디까지 진행되었는지 확인하세요.
        explanation: >-
          새 파드 하나가 `ErrImagePull` 또는 `ImagePullBackOff` 상태입니다. 이 파드가 준비되지 않으므로 디플로이먼트는
          기존 파드를 삭제하지 않고, 3개 모두 `Running` 상태입니다. 쿠버네티스는 자동으로 롤백하지 않습니다.
      undo:
        title: 롤백하기
        text: 이전 리비전으로 되돌리세요.
        explanation: >-
          디플로이먼트가 `nginx:1.28` 템플릿을 복원하고 실패한 파드를 삭제했습니다. 더 오래된 버전으로 되돌리려면
          `kubectl rollout history`로 번호를 찾고 `--to-revision=번호`를 추가하세요.
      challenge:
        title: '직접 해 보기: 업데이트와 스케일링'
        text: >-
          `checkout` 디플로이먼트는 `nginx:1.27` 레플리카 1개를 실행합니다. `nginx:1.28` 레플리카 4개를 실행하도록
          변경하세요.
        explanation: >-
          레플리카 4개가 모두 새 버전을 실행합니다. 대체 파드는 템플릿으로 생성되므로 항상 파드가 아니라 디플로이먼트를
          변경하세요. 전용 명령이 없는 필드는 `kubectl edit deployment 이름`으로 편집합니다.
        hints: >-
          `kubectl set image`와 `kubectl scale`을 사용하세요. 컨테이너 이름은 `kubectl describe deployment checkout`으로
          확인합니다.
    expectations:
      created: nginx:1.27 레플리카가 2개인 catalog 디플로이먼트
      available: 모든 레플리카 준비(몇 초 걸립니다)
      scaled: 레플리카가 3개인 catalog 디플로이먼트
      updated: 파드 템플릿의 nginx:1.28 이미지
      broken: 파드 템플릿의 nginx:9.99 이미지
      failing: 새 파드(몇 초 걸립니다)
      four: 레플리카가 4개인 checkout 디플로이먼트
  services:
    title: 서비스와 DNS
    summary: 파드 그룹에 고정 주소와 DNS 이름을 부여하고, 클러스터 외부에서 접근할 수 있게 합니다.
    steps:
      addresses:
        title: 파드마다 IP 주소가 있습니다
        text: >-
          이 튜토리얼은 레플리카가 2개인 웹 서버 `menu` 디플로이먼트와 클라이언트로 사용할 `visitor` 파드를
          시작했습니다. `menu` 파드의 IP 주소를 확인하세요.
        explanation: >-
          IP 열에 파드마다 고유한 주소가 있고, 다른 파드는 어느 노드에서든 이 주소로 연결할 수 있습니다. 하지만 대체
          파드는 새 주소를 받으므로 클라이언트는 이 주소에 의존할 수 없습니다.
      expose:
        title: 서비스 생성하기
        text: >-
          서비스는 파드 그룹에 고정 주소 하나를 제공합니다. `--port`는 클라이언트가 연결하는 포트이고, `--target-port`는
          컨테이너가 수신하는 포트입니다.
        explanation: >-
          `expose`가 디플로이먼트와 이름이 같은 서비스를 생성하고 디플로이먼트의 레이블 셀렉터 `app=menu`를
          복사했습니다. 서비스는 디플로이먼트와 연결되어 있지 않습니다. 같은 네임스페이스에서 이 레이블이 있는 준비된
          파드 모두에 트래픽을 보냅니다.
      clusterip:
        title: 서비스 살펴보기
        text: 서비스를 조회하세요. `svc`는 이 타입의 짧은 이름입니다.
        explanation: >-
          TYPE은 기본값인 `ClusterIP`로, 클러스터 안에서만 접근할 수 있습니다. CLUSTER-IP의 주소는 서비스가 존재하는
          동안 바뀌지 않습니다. PORT(S)에는 클라이언트용 포트가 표시됩니다.
      endpoints:
        title: 엔드포인트 찾기
        text: >-
          서비스 뒤에 있는 파드를 엔드포인트라고 합니다. 쿠버네티스는 이를 엔드포인트슬라이스 오브젝트에 기록하고,
          `describe`는 서비스와 함께 보여 줍니다.
        explanation: >-
          `Endpoints` 줄에 첫 단계에서 본 파드 주소 2개가 대상 포트 8080과 함께 표시됩니다. 파드가 생기고 사라질 때마다
          쿠버네티스가 이 목록을 갱신합니다. 서비스가 작동하지 않으면 이 줄부터 확인하세요.
      connect:
        title: 이름으로 연결하기
        text: >-
          서비스 이름을 호스트 이름으로 쓸 수 있으므로 클라이언트는 IP 주소를 몰라도 됩니다. `visitor` 파드에서 요청을
          보내세요. `wget -qO-`는 응답을 출력합니다.
        explanation: >-
          두 파드 중 하나가 응답했습니다. 클라이언트는 클러스터 IP의 80번 포트에 연결했고, kube-proxy가 모든 노드에서
          관리하는 규칙이 연결을 엔드포인트의 8080번 포트로 전달했습니다.
      dns:
        title: DNS 이름 조회하기
        text: >-
          클러스터의 DNS 서버인 CoreDNS에는 서비스마다 레코드가 있습니다. 전체 이름은
          `서비스.네임스페이스.svc.cluster.local`입니다. 이 이름을 조회하세요.
        explanation: >-
          `Server`는 CoreDNS의 주소이고, 마지막 `Address`는 서비스의 클러스터 IP입니다. 짧은 이름 `menu`는 같은
          네임스페이스의 클라이언트만 사용할 수 있습니다. 다른 네임스페이스에서는 `menu.default`나 전체 이름을
          사용하세요.
      empty:
        title: 엔드포인트가 없는 서비스
        text: '`menu` 파드를 모두 없앤 다음 요청을 다시 보내세요. 오류가 발생합니다.'
        explanation: >-
          오류에 IP 주소가 있으므로 이름은 여전히 조회되지만, 서비스에 엔드포인트가 없어 연결이 거부됩니다. 셀렉터가
          파드의 레이블과 일치하지 않거나 준비된 파드가 없을 때도 같은 오류가 발생합니다.
      restore:
        title: 새 파드, 같은 서비스
        text: 파드를 다시 늘리고 몇 초 기다린 뒤 요청을 다시 보내세요.
        explanation: >-
          IP 주소가 다른 새 파드이지만 클라이언트는 전과 같은 이름을 사용했습니다. 이 파드에는 `app=menu` 레이블이
          있으므로 준비되자마자 엔드포인트가 되었습니다.
      nodeport:
        title: 노드의 포트 열기
        text: >-
          `NodePort` 타입의 서비스는 클러스터 외부에서도 접근할 수 있습니다. 타입을 변경하고 서비스를 조회하세요.
        explanation: >-
          PORT(S)에 30000에서 32767 사이의 숫자가 추가되었습니다. 이것이 노드 포트이며, 모든 노드가 이 포트를 서비스로
          전달합니다. 그 번호로 `curl node01:포트`를 실행해 보세요. `LoadBalancer` 타입은 여기에 더해 보통 클라우드
          공급자에 외부 IP 주소를 요청합니다.
      challenge:
        title: '직접 해 보기: 애플리케이션 노출하기'
        text: >-
          새 `orders` 디플로이먼트의 파드는 5678번 포트에서 수신합니다. 클러스터 안에서 `http://orders`의 80번 포트로
          접근할 수 있게 하세요.
        explanation: >-
          `kubectl exec visitor -- wget -qO- http://orders`로 확인해 보세요. 서비스가 작동하려면 세 가지가 맞아야
          합니다. 셀렉터가 파드의 레이블과 일치하고, 대상 포트가 애플리케이션의 포트이고, 파드가 준비되어 있어야 합니다.
        hints: >-
          `kubectl expose`에 `--port`와 `--target-port`를 모두 지정하세요. 실수했다면 서비스를 삭제하고 다시 시도하세요.
    expectations:
      service: 포트가 80, 대상 포트가 8080인 menu 서비스
      empty: 레플리카가 0개인 menu 디플로이먼트
      orders: 포트가 80인 orders 서비스
      target: 80번 포트를 파드의 포트로 전달
      selector: orders 파드와 일치하는 셀렉터
      ready: 준비된 파드(몇 초 걸립니다)
  configuration:
    title: 컨피그맵과 시크릿
    summary: 설정과 비밀번호를 이미지 밖에 두고, 환경 변수나 파일로 컨테이너에 전달합니다.
    steps:
      configmap:
        title: 컨피그맵 생성하기
        text: >-
          같은 이미지를 모든 환경에서 실행하려면 설정을 따로 저장해야 합니다. 컨피그맵은 설정을 키와 값으로 보관합니다.
          `COLOR` 키가 있는 컨피그맵을 생성하세요.
        explanation: >-
          키가 더 필요하면 `--from-literal`을 반복하고, 파일 전체를 키 하나에 저장하려면 `--from-file`을 사용하세요.
          컨피그맵은 같은 네임스페이스의 파드가 참조하기 전에는 아무 효과가 없습니다.
      env:
        title: 환경 변수로 전달하기
        text: >-
          이 튜토리얼은 `portal` 디플로이먼트를 시작했습니다. 컨피그맵의 각 키를 컨테이너의 환경 변수로 추가하세요.
        explanation: >-
          컨테이너에 `valueFrom.configMapKeyRef`가 있는 `env` 항목이 생겼습니다. 이 항목은 값을 복사하지 않고 키를
          참조합니다. 파드 템플릿이 바뀌었으므로 디플로이먼트가 파드를 교체했습니다.
      printenv:
        title: 변수 확인하기
        text: >-
          컨테이너에서 변수를 출력하세요. `deploy/portal`을 지정하면 kubectl이 디플로이먼트의 파드 중 하나를 선택합니다.
        explanation: >-
          값은 `blue`입니다. kubelet이 컨테이너를 시작할 때 컨피그맵을 읽었습니다. 애플리케이션에는 평범한 환경 변수로
          보이므로 쿠버네티스를 알 필요가 없습니다.
      change:
        title: 컨피그맵 변경하기
        text: 색을 green으로 바꾸고 변수를 다시 출력하세요. `cm`은 컨피그맵의 짧은 이름입니다.
        explanation: >-
          컨테이너의 값은 여전히 `blue`입니다. 환경 변수는 컨테이너가 시작될 때 한 번만 설정되고, 컨피그맵을 변경해도
          아무것도 재시작되지 않습니다.
      restart:
        title: 파드 재시작하기
        text: 파드를 교체하고 몇 초 기다린 뒤 변수를 다시 출력하세요.
        explanation: >-
          새 컨테이너의 값은 `green`입니다. `rollout restart`는 롤링 업데이트로 파드를 교체합니다. 환경 변수를 제공하는
          컨피그맵이나 시크릿을 변경한 뒤에 사용하세요.
      secret:
        title: 시크릿 생성하기
        text: >-
          시크릿은 컨피그맵과 비슷하지만 비밀번호, 토큰, 키를 위한 것입니다. `generic` 타입에는 임의의 키와 값을 저장할
          수 있습니다.
        explanation: >-
          시크릿은 별도의 타입이므로 사용자에게 컨피그맵만 읽게 하고 시크릿은 읽지 못하게 할 수 있습니다. `kubectl
          describe secret`은 값의 크기만 표시하고, `-o yaml`은 값을 base64로 표시합니다.
      decode:
        title: 시크릿 디코딩하기
        text: '`password` 키의 값을 추출해 디코딩하세요.'
        explanation: >-
          비밀번호 끝에 줄 바꿈이 없어서 프롬프트 바로 앞에 표시됩니다. base64는 암호화가 아니라 인코딩입니다. 시크릿을
          읽을 권한이 있으면 누구나 값을 읽을 수 있습니다.
      manifest:
        title: 변수 대신 파일
        text: >-
          컨피그맵이나 시크릿은 컨테이너에 파일로 제공할 수도 있습니다. 이때는 매니페스트가 필요합니다. 예제를 읽어
          보세요.
        explanation: >-
          두 부분이 필요합니다. `volumes`는 시크릿의 내용을 담은 `login` 볼륨을 정의합니다. `volumeMounts`는 그 이름을
          참조해 볼륨을 컨테이너의 `/etc/db`에 마운트합니다. 중괄호는 YAML에서 여러 필드를 한 줄에 쓰는 방법입니다.
      mount:
        title: 마운트된 파일 읽기
        text: 파드를 생성하고, 시작될 때까지 몇 초 기다린 뒤 파일을 읽으세요.
        explanation: >-
          각 키가 디코딩된 값을 담은 파일이 되었습니다. 환경 변수와 달리 이 파일은 시크릿이나 컨피그맵을 변경하고 1분쯤
          지나면 재시작 없이 갱신됩니다.
      challenge:
        title: '직접 해 보기: 애플리케이션에 시크릿 전달하기'
        text: >-
          키가 `TOKEN`이고 값이 `abc123`인 `portal-api` 시크릿을 생성하세요. `portal` 디플로이먼트가 이 시크릿에서
          `TOKEN` 환경 변수를 가져오게 하세요.
        explanation: >-
          `kubectl exec deploy/portal -- printenv TOKEN`으로 결과를 확인하세요. 변수가 존재하지 않는 시크릿이나 키를
          참조하면 파드는 시작되지 않고 `CreateContainerConfigError` 상태가 됩니다.
        hints: 앞에서처럼 시크릿을 생성하세요. `kubectl set env`에는 `--from=secret/이름`도 사용할 수 있습니다.
    expectations:
      blue: COLOR=blue인 portal-settings 컨피그맵
      env: 컨피그맵의 변수를 사용하는 portal 디플로이먼트
      available: 준비된 새 파드(몇 초 걸립니다)
      green: COLOR=green인 portal-settings 컨피그맵
      secret: password=tulip42인 db-login 시크릿
      client: db-client 파드 생성
      token: TOKEN=abc123인 portal-api 시크릿
      reference: 시크릿의 TOKEN을 사용하는 portal 디플로이먼트
  scheduling:
    title: 스케줄링
    summary: 노드 셀렉터, 리소스 요청, 테인트, 톨러레이션으로 파드가 실행될 위치를 제어합니다.
    steps:
      selector:
        title: 특정 노드 요구하기
        text: >-
          스케줄러는 새 파드를 노드에 할당합니다. 파드는 선택 범위를 제한할 수 있습니다. 빠른 디스크가 필요한
          디플로이먼트의 매니페스트를 읽어 보세요.
        explanation: >-
          파드 템플릿의 `spec`에 있는 `nodeSelector`는 `disk=ssd` 레이블이 있는 노드에서만 파드를 실행할 수 있다는
          뜻입니다. 파드를 선택하는 디플로이먼트의 `selector`와 혼동하지 마세요.
      pending:
        title: 노드가 없는 파드
        text: 매니페스트를 적용하고 파드를 확인하세요.
        explanation: >-
          파드가 `Pending` 상태입니다. API에는 존재하지만 노드가 없어서 컨테이너가 시작되지 않았습니다. 적합한 노드가
          생길 때까지 이 상태로 남습니다.
      events:
        title: 원인 찾기
        text: 스케줄러는 원인을 이벤트에 기록합니다. 이벤트는 파드 상세 정보의 맨 끝에 있습니다.
        explanation: >-
          `FailedScheduling` 이벤트는 모든 노드의 탈락 이유를 설명합니다. 워커 노드 2개는 노드 셀렉터와 일치하지
          않습니다(`didn't match Pod's node affinity/selector`). 컨트롤 플레인 노드에는 곧 배울 테인트가 있습니다.
      label:
        title: 노드에 레이블 붙이기
        text: 노드에도 다른 오브젝트처럼 레이블이 있습니다. 파드가 요구하는 레이블을 node01에 붙이세요.
        explanation: >-
          스케줄러가 변경을 감지하고 대기 중인 파드를 node01에 할당했습니다. 파드를 다시 생성할 필요가 없었습니다.
          `kubectl get pods -o wide`의 NODE 열에서 확인하세요.
      requests:
        title: 리소스 요청하기
        text: >-
          요청(request)은 컨테이너에 예약되는 CPU나 메모리의 양입니다. CPU 16개를 요청하고 이벤트를 확인하세요.
        explanation: >-
          node01에는 CPU가 2개뿐이므로 새 파드는 `Insufficient cpu` 때문에 `Pending` 상태입니다. 스케줄러는 실제
          사용량이 아니라 다른 파드가 아직 예약하지 않은 양과 요청을 비교합니다. 예약된 양은 `kubectl describe node
          node01`의 `Allocated resources`에 표시됩니다.
      fit:
        title: 파드 크기 맞추기
        text: CPU는 보통 밀리코어 단위로 요청합니다. `100m`은 CPU 하나의 10분의 1입니다.
        explanation: >-
          이 파드는 노드에 들어가므로 롤아웃이 완료되었습니다. 제한(`--limits`)은 요청과 달리 실행 중인 컨테이너가
          사용할 수 있는 상한입니다. 컨테이너는 CPU 제한에 도달하면 스로틀링되고, 메모리 제한을 넘으면 강제 종료됩니다.
      taint:
        title: 노드에 테인트 설정하기
        text: >-
          노드 셀렉터가 파드를 특정 노드로 끌어온다면, 테인트는 반대로 파드를 노드에서 밀어냅니다. 테인트는 `키=값:효과`
          형식입니다. node01을 한 팀 전용으로 예약하세요.
        explanation: >-
          `NoSchedule` 효과는 새 파드에만 적용되므로 `indexer`는 계속 실행됩니다. `NoExecute`라면 실행 중인 파드도
          축출합니다. 컨트롤 플레인 노드에도 `NoSchedule` 테인트가 있어서 사용자의 파드가 그곳에서 실행되지 않습니다.
      repelled:
        title: 새 파드는 배치되지 않습니다
        text: 디플로이먼트가 새 파드를 생성하도록 파드를 삭제하고, 이벤트를 확인하세요.
        explanation: >-
          이제 두 노드에는 `untolerated taint`가 있고, 나머지 하나는 노드 셀렉터와 일치하지 않습니다. 노드는 파드의 요구
          사항을 모두 충족해야 하므로 대체 파드는 `Pending` 상태입니다.
      tolerate:
        title: 테인트 허용하기
        text: >-
          톨러레이션이 있는 파드는 테인트를 무시할 수 있습니다. 톨러레이션이 있는 이 매니페스트를 확인하고 적용하세요.
        explanation: >-
          톨러레이션의 키, 값, 효과가 테인트와 같으므로 파드가 다시 node01에서 실행됩니다. 톨러레이션은 노드를 허용할 뿐
          선택하지는 않습니다. 노드를 한 워크로드 전용으로 쓰려면 테인트와 노드 셀렉터를 함께 사용하세요.
      untaint:
        title: 테인트 제거하기
        text: 테인트나 레이블을 제거하려면 키 뒤에 빼기 기호를 붙입니다.
        explanation: >-
          node01이 다시 모든 파드를 받습니다. 모든 노드의 테인트는 `kubectl describe nodes | grep Taints`로 확인합니다.
      challenge:
        title: '직접 해 보기: 파드 스케줄링하기'
        text: 새 `trainer` 파드가 `Pending` 상태입니다. 원인을 찾아 node02에서 실행되게 하세요.
        explanation: >-
          파드가 node02에서 실행 중입니다. `Pending` 파드가 있으면 `FailedScheduling` 이벤트를 읽은 다음, 파드의 요구
          사항이나 노드를 변경하세요.
        hints: >-
          `kubectl describe pod trainer`에서 이벤트와 `Node-Selectors` 줄을 읽으세요. node02에 없는 레이블은 무엇인가요?
    expectations:
      label: node01의 disk=ssd 레이블
      running: 실행 중인 파드(몇 초 걸립니다)
      request: CPU 요청이 100m인 indexer 디플로이먼트
      taint: node01의 team=search:NoSchedule 테인트
      toleration: 톨러레이션이 있는 indexer 디플로이먼트
      untainted: team 테인트가 없는 node01
      placed: node02에 할당된 trainer 파드
  storage:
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
        title: 파일은 유지되지 않습니다
        text: 파드를 다시 생성하고 몇 초 기다린 뒤 파일을 찾아보세요. 오류가 발생합니다.
        explanation: >-
          파일이 사라졌습니다. 컨테이너의 파일은 컨테이너가 재시작되거나 교체될 때마다 사라집니다. 유지해야 하는
          데이터는 파드와 독립적으로 존재하는 스토리지인 퍼시스턴트볼륨(PV)에 저장합니다.
      class:
        title: 스토리지클래스 목록 보기
        text: >-
          스토리지클래스는 클러스터가 필요할 때 생성할 수 있는 스토리지의 종류를 나타냅니다. 짧은 이름은 `sc`입니다.
        explanation: >-
          `local-path`가 기본 클래스입니다. 볼륨을 생성하는 프로그램인 PROVISIONER는 노드의 디렉터리를 사용합니다.
          클라우드에서는 디스크를 생성합니다. `Delete`와 `WaitForFirstConsumer` 값의 효과는 다음 단계들에서 확인합니다.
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
        text: 매니페스트를 적용하고 PVC를 확인하세요.
        explanation: >-
          PVC는 `Pending` 상태이고 VOLUME 열은 비어 있습니다. 오류가 아닙니다. `WaitForFirstConsumer`에서는 볼륨을
          파드의 노드에 배치할 수 있도록, 파드가 PVC를 사용할 때에야 볼륨을 생성합니다.
      mount:
        title: 파드에서 PVC 사용하기
        text: 이 버전의 파드는 PVC를 사용합니다. 매니페스트를 읽고 파드를 다시 생성하세요.
        explanation: >-
          `volumes`는 PVC를 참조하고 볼륨 이름을 `data`로 정합니다. `volumeMounts`는 그 볼륨을 컨테이너의 `/mnt`에
          마운트합니다. 파드는 PV를 직접 참조하지 않으므로 어떤 스토리지에서도 같은 매니페스트를 사용할 수 있습니다.
      bound:
        title: 바인딩된 PVC
        text: 퍼시스턴트볼륨을 나열하세요.
        explanation: >-
          프로비저너가 자동으로 이름을 정해 `1Gi` PV를 생성했습니다. 이를 동적 프로비저닝이라고 합니다. STATUS는
          `Bound`이고 CLAIM은 `default/notes`입니다. PV는 정확히 하나의 PVC에 속합니다. PVC는 네임스페이스에 속하지만
          PV는 그렇지 않습니다.
      rewrite:
        title: 볼륨에 쓰기
        text: 파일을 다시 생성하세요. 이번에는 `/mnt`가 볼륨에 있습니다.
        explanation: >-
          애플리케이션은 볼륨을 일반 디렉터리처럼 사용합니다. 마운트 경로 아래의 파일만 유지되고, 컨테이너 파일 시스템의
          나머지는 여전히 임시입니다.
      survive:
        title: 파드보다 오래 남는 파일
        text: 파드를 다시 생성하고 몇 초 기다린 뒤 파일을 찾아보세요.
        explanation: >-
          파일이 그대로 있습니다. 파드를 삭제해도 PVC는 삭제되지 않으므로 새 파드가 같은 볼륨을 마운트했습니다.
      reclaim:
        title: PVC 삭제하기
        text: 파드가 사용 중인 PVC는 제거되지 않으므로 파드부터 삭제하세요.
        explanation: >-
          반환 정책이 `Delete`였으므로 PV와 데이터도 삭제되었습니다(`kubectl get pv`로 확인). 정책이 `Retain`이면 PV는
          데이터를 유지하고, 관리자가 정리할 때까지 `Released` 상태로 남습니다.
      challenge:
        title: '직접 해 보기: 파드에 스토리지 제공하기'
        text: >-
          새 `archiver` 파드는 사용하는 PVC가 없어서 `Pending` 상태입니다. 그 PVC의 이름을 찾아 `2Gi` 크기로 생성하세요.
        explanation: >-
          PVC가 바인딩되었고 파드가 실행 중입니다. 파드가 스토리지를 기다리면 파드에서 PVC로, 다시 스토리지클래스나 PV로
          따라가세요. PVC가 바인딩되지 않는 이유는 `kubectl describe pvc`로 확인합니다.
        hints: >-
          PVC 이름은 `kubectl describe pod archiver`의 이벤트에 있습니다. `tutorial/pvc.yaml`의 이름과 크기를 바꿔
          적용하세요.
    expectations:
      mounted: notes PVC를 사용하는 notebook 파드
      running: 실행 중인 파드(몇 초 걸립니다)
      deleted: notes PVC 삭제
      reclaimed: PV 삭제(몇 초 걸립니다)
      archive: 파드가 사용하는 2Gi 크기의 PVC
  rbac:
    title: RBAC 접근 제어
    summary: 롤과 바인딩으로 사용자와 서비스어카운트에 권한을 부여하고 테스트합니다.
    steps:
      whoami:
        title: 내 신원 확인하기
        text: >-
          API 서버는 요청마다 먼저 누가 보냈는지 확인하고(인증), 그다음 허용되는지 판단합니다(인가). 자신의 신원을
          확인하세요.
        explanation: >-
          현재 사용자는 `kubernetes-admin`이며, 모든 작업이 허용되는 `kubeadm:cluster-admins` 그룹에 속합니다. 두 이름
          모두 kubeconfig 파일의 클라이언트 인증서에서 가져옵니다. 쿠버네티스에는 사용자나 그룹 오브젝트가 없습니다.
      forbidden:
        title: 다른 사용자로 요청하기
        text: >-
          관리자는 `--as`를 사용해 다른 사용자로 요청할 수 있습니다. `mia` 사용자로 `studio` 네임스페이스의 파드를
          나열해 보세요. 오류가 발생합니다.
        explanation: >-
          역할 기반 접근 제어(RBAC)에서는 규칙이 허용하지 않는 모든 것이 금지됩니다. 오류에는 규칙에 필요한 정보가 모두
          있습니다. 사용자, 동사(`list`), 리소스(`pods`), API 그룹, 네임스페이스입니다.
      role:
        title: 롤 생성하기
        text: 롤은 한 네임스페이스 안의 권한 집합입니다. 각 규칙은 특정 리소스에 특정 동사를 허용합니다.
        explanation: >-
          `get`은 오브젝트 하나를 이름으로 읽고, `list`는 한 타입의 오브젝트를 모두 읽습니다. 그 밖에 `watch`, `create`,
          `update`, `patch`, `delete`를 자주 사용합니다. 롤에는 사용자가 없으므로 mia에게는 아직 권한이 없습니다.
      bind:
        title: 롤을 사용자에게 바인딩하기
        text: 롤바인딩은 롤을 사용자, 그룹, 서비스어카운트에 부여합니다. 이들을 주체(subject)라고 합니다.
        explanation: >-
          권한은 즉시 적용됩니다. 쿠버네티스는 사용자나 롤이 존재하는지 확인하지 않으므로 바인딩에 오타가 있어도 오류가
          나지 않습니다. 항상 결과를 테스트하세요.
      allowed:
        title: 다시 시도하기
        text: 실패했던 요청을 반복하세요.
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
      clusterrole:
        title: 클러스터롤 생성하기
        text: >-
          노드와 퍼시스턴트볼륨은 네임스페이스에 속하지 않으므로 롤로는 접근 권한을 줄 수 없습니다. 클러스터롤이
          필요합니다.
        explanation: >-
          클러스터롤의 규칙은 롤과 같지만 네임스페이스가 없습니다. 모든 클러스터에는 `view`, `edit`, `cluster-admin`
          같은 기본 클러스터롤이 있습니다.
      clusterbind:
        title: 클러스터 전체에 부여하기
        text: 클러스터롤바인딩은 클러스터롤을 클러스터 전체에 부여합니다.
        explanation: >-
          이제 `kubectl get nodes --as=mia`가 성공합니다. 범위는 바인딩이 결정합니다. 클러스터롤을 롤바인딩에 사용하면
          규칙은 그 롤바인딩의 네임스페이스에만 적용됩니다.
      serviceaccount:
        title: 서비스어카운트 생성하기
        text: >-
          파드 안의 프로그램은 서비스어카운트로 인증합니다. 사용자와 달리 서비스어카운트는 네임스페이스에 속한
          오브젝트입니다. `uploader`라는 이름으로 생성하세요.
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
          서비스어카운트에 꼭 필요한 권한만 부여했습니다. 모든 RBAC 문제는 같은 세 단계로 풉니다. 롤에 규칙을 정의하고,
          롤을 주체에 바인딩하고, `kubectl auth can-i`로 테스트합니다.
        hints: >-
          롤과 롤바인딩을 모두 `-n studio`로 생성하세요. 주체는 `--serviceaccount=네임스페이스:이름`으로 지정합니다.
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
  node:
    title: 노드 내부
    summary: 노드에 로그인해 kubelet, 컨테이너 런타임, 스태틱 파드를 다룹니다.
    steps:
      ssh:
        title: 노드에 로그인하기
        text: kubectl로 해결할 수 없는 문제도 있습니다. 노드는 리눅스 호스트이므로 ssh로 로그인하세요.
        explanation: >-
          프롬프트에 `node01`이 표시되고, `exit`를 실행할 때까지 명령은 이 호스트에서 실행됩니다. 시험에서는 무언가를
          변경하기 전에 항상 프롬프트를 확인하세요. 노드의 관리 명령에는 대부분 `sudo`가 필요합니다.
      kubelet:
        title: kubelet 확인하기
        text: >-
          kubelet은 노드의 파드를 실행하는 에이전트입니다. 파드가 아니라 systemd가 관리하는 서비스입니다. 상태의
          앞부분을 확인하세요.
        explanation: >-
          `Active: active (running)`은 kubelet이 지금 실행 중이라는 뜻입니다. `Loaded` 줄의 `enabled`는 노드가 부팅될 때
          시작된다는 뜻입니다. 두 상태는 서로 독립적입니다. `Drop-In` 파일은 kubelet의 명령줄을 설정합니다.
      journal:
        title: kubelet 로그 읽기
        text: >-
          systemd는 서비스의 로그를 저널에 모읍니다. `-u`는 서비스를, `-n`은 줄 수를 선택하고, `--no-pager`는 긴 줄을
          끝까지 출력합니다.
        explanation: >-
          각 메시지는 프로세스 이름 뒤에 심각도로 시작합니다. `I`는 정보, `W`는 경고, `E`는 오류입니다. 정상적인
          kubelet도 가끔 오류를 기록합니다. kubelet이 시작되지 않으면 원인은 마지막 몇 줄에 있습니다.
      crictl:
        title: 컨테이너 목록 보기
        text: >-
          kubelet은 컨테이너를 직접 실행하지 않고 컨테이너 런타임(여기서는 containerd)을 호출합니다. `crictl`은 런타임을
          직접 조회합니다. kube-proxy의 컨테이너를 찾으세요.
        explanation: >-
          첫 번째 열은 `crictl logs`에 전달할 수 있는 컨테이너 ID입니다. `--name`을 빼면 이 노드에서 실행 중인 모든
          컨테이너가 표시되고, `-a`는 종료된 컨테이너도 표시합니다. crictl은 API 서버가 중단되어도 작동합니다.
      config:
        title: kubelet 설정 찾기
        text: kubelet은 `/var/lib/kubelet/config.yaml`에서 설정을 읽습니다. 그중 하나를 찾아보세요.
        explanation: >-
          kubelet은 `/etc/kubernetes/manifests` 디렉터리를 감시하고 그 안의 모든 파드 매니페스트를 실행합니다. 이런
          파드를 스태틱 파드라고 합니다. 스케줄러도 API 서버도 필요하지 않습니다.
      static:
        title: 스태틱 파드 생성하기
        text: 이 튜토리얼은 `beacon` 파드의 매니페스트를 노드에 저장해 두었습니다. 그 디렉터리로 복사하세요.
        explanation: >-
          kubelet이 파일을 발견하고 컨테이너를 시작했습니다. `sudo crictl ps --name beacon`으로 확인할 수 있습니다.
          스태틱 파드를 변경하거나 삭제하려면 파일을 편집하거나 제거합니다.
      mirror:
        title: 클러스터에서 보기
        text: kubectl이 설정된 `base` 호스트로 돌아가 파드를 나열하세요.
        explanation: >-
          `beacon-node01`은 미러 파드입니다. kubelet이 API에 생성하는 읽기 전용 사본으로, 이름 뒤에 노드 이름이
          붙습니다. kubectl로 삭제해도 컨테이너는 계속 실행되고 미러 파드는 다시 생깁니다.
      controlplane:
        title: 컨트롤 플레인의 스태틱 파드
        text: >-
          ssh로 호스트에서 명령 하나만 실행할 수도 있습니다. 컨트롤 플레인 노드에서 같은 디렉터리를 나열하세요.
        explanation: >-
          etcd, API 서버, 컨트롤러 매니저, 스케줄러는 모두 스태틱 파드입니다. 그래서 클러스터가 생기기 전에도 시작할 수
          있습니다. 컴포넌트의 플래그를 바꾸려면 여기의 파일을 편집하면 되고, kubelet이 파드를 다시 생성합니다.
      stop:
        title: kubelet 중지하기
        text: >-
          kubelet 장애가 어떻게 보이는지 확인해 봅니다. node01의 kubelet을 중지하고 컨트롤 플레인이 감지할 때까지
          기다리세요.
        explanation: >-
          kubelet이 하트비트를 보내지 않으므로 `kubectl get nodes`에 node01이 `NotReady`로 표시됩니다. 노드의 컨테이너는
          containerd에서 계속 실행되지만, 이 노드에서 파드를 시작하거나 중지할 수는 없습니다.
      challenge:
        title: '직접 해 보기: 노드 복구하기'
        text: node01을 다시 `Ready` 상태로 만들고, `beacon` 스태틱 파드를 영구적으로 삭제하세요.
        explanation: >-
          노드가 `Ready` 상태이고 스태틱 파드는 사라졌습니다. 노드가 `NotReady`이면 로그인해서 `systemctl status
          kubelet`을 확인하고 `journalctl -u kubelet`을 읽으세요. 아직 node01에 로그인해 있다면 `exit`를 실행하세요.
        hints: >-
          node01에서 `systemctl`로 kubelet을 시작하고, 스태틱 파드를 정의하는 파일을 제거하세요. 둘 다 `sudo`가
          필요합니다.
    expectations:
      manifest: /etc/kubernetes/manifests의 beacon.yaml
      running: 실행 중인 파드(몇 초 걸립니다)
      stopped: node01의 kubelet 중지
      unready: NotReady 상태인 node01(40초 걸립니다)
      started: node01의 kubelet 실행
      removed: 스태틱 파드의 매니페스트 제거
      ready: Ready 상태인 node01(몇 초 걸립니다)
      gone: 미러 파드 삭제(몇 초 걸립니다)
  troubleshooting:
    title: 문제 해결 방법
    summary: 증상에서 원인까지 장애를 추적하고, 한 번에 하나씩 변경하고, 해결되었는지 확인합니다.
    steps:
      symptom:
        title: 문제 재현하기
        text: >-
          `cinema` 네임스페이스의 `tickets` 서비스가 작동하지 않는다는 신고가 들어왔습니다. 먼저 장애를 직접 확인합니다.
          클라이언트 파드 `kiosk`가 시작될 때까지 몇 초 기다린 뒤 요청을 보내세요.
        explanation: >-
          이제 문제가 해결되었는지 알려 줄 테스트가 생겼습니다. 오류도 단서입니다. IP 주소가 들어 있으므로 DNS는
          작동합니다. 이후의 방법은 항상 같습니다. 전체를 파악하고, 단서를 읽고, 하나만 변경하고, 다시 테스트합니다.
      overview:
        title: 전체 파악하기
        text: 큰 것에서 작은 것 순서로 봅니다. 노드를 확인한 다음 애플리케이션의 파드를 확인하세요.
        explanation: >-
          노드는 `Ready`이지만 `tickets` 파드는 준비되지 않았습니다. STATUS를 보면 어디를 조사할지 알 수 있습니다.
          `Pending`, `ErrImagePull`, `ImagePullBackOff`는 컨테이너가 아직 실행되지 않은 것이므로 이벤트를 읽으세요.
          `Error`나 `CrashLoopBackOff`는 시작 후 종료된 것이므로 로그를 읽으세요.
      events:
        title: 이벤트 읽기
        text: 컨테이너가 시작된 적이 없으므로 로그도 없습니다. 파드의 이벤트에서 실패 항목을 찾으세요.
        explanation: >-
          kubelet이 `busybox:1.366` 이미지를 찾지 못해(`not found`) 가져오지 못했습니다. 비밀번호가 없거나 레지스트리에
          연결할 수 없을 때도 STATUS가 같으므로 메시지를 끝까지 읽으세요. 여기서는 태그가 `1.36`의 오타입니다.
      image:
        title: 이미지 수정하기
        text: 파드가 아니라 디플로이먼트를 수정하세요. 파드를 수정하면 파드가 교체될 때 변경이 사라집니다.
        explanation: >-
          디플로이먼트가 올바른 이미지로 새 파드를 생성했습니다. 장애 하나가 다른 장애를 가리는 경우가 많으므로, 명령이
          성공했다고 해서 해결된 것은 아닙니다.
      verify:
        title: 효과 확인하기
        text: 변경할 때마다 다시 확인하세요.
        explanation: >-
          증상이 바뀌었으니 진전이 있습니다. STATUS는 `Error` 또는 `CrashLoopBackOff`이고 RESTARTS가 늘어납니다.
          컨테이너가 시작 후 종료되고, kubelet은 매번 두 배로 늘어나는 지연(백오프) 뒤에 재시작합니다.
      logs:
        title: 로그 읽기
        text: 쿠버네티스는 컨테이너가 종료되었다는 것만 압니다. 이유는 애플리케이션의 로그에 있습니다.
        explanation: >-
          마지막 줄에 원인이 있습니다. `SEATS` 변수가 설정되지 않았습니다. 컨테이너가 막 재시작되어 로그에 아직 오류가
          없다면 `--previous`를 추가해 실패한 실행의 로그를 읽으세요.
      env:
        title: 설정 수정하기
        text: 누락된 변수를 설정하세요.
        explanation: >-
          이제 파드가 `Running` 상태이고 준비되었습니다. 하지만 신고된 것은 서비스의 문제이므로 첫 번째 테스트가
          성공해야 작업이 끝납니다.
      retest:
        title: 테스트 반복하기
        text: 첫 단계의 요청을 다시 보내세요. ↑ 키를 누르면 명령 기록에서 찾을 수 있습니다.
        explanation: 연결이 여전히 거부됩니다. 파드는 정상이고 DNS도 작동하므로 장애는 그 사이인 서비스에 있습니다.
      endpoints:
        title: 서비스와 파드 비교하기
        text: 파드의 레이블을 확인한 다음, 서비스의 셀렉터와 엔드포인트를 확인하세요.
        explanation: >-
          서비스에 엔드포인트가 없습니다. 셀렉터는 `app=ticket`인데 파드의 레이블은 `app=tickets`입니다. 엔드포인트가
          있었다면 다음으로 서비스의 대상 포트와 애플리케이션의 포트를 비교합니다.
      selector:
        title: 서비스 수정하고 확인하기
        text: 셀렉터를 바로잡고 테스트를 반복하세요.
        explanation: >-
          애플리케이션이 응답합니다. 장애는 세 가지였고 각각 이벤트, 로그, 엔드포인트에서 찾았습니다. 한 번도 추측할
          필요가 없었습니다.
      challenge:
        title: '직접 해 보기: 애플리케이션 고치기'
        text: >-
          `cinema` 네임스페이스의 `posters` 서비스는 80번 포트에서 nginx 기본 페이지를 제공해야 하지만 작동하지
          않습니다. 장애 두 가지를 찾아 고치세요.
        explanation: >-
          `kubectl exec kiosk -n cinema -- wget -qO- http://posters`로 확인하세요. 이 방법은 노드와 컨트롤 플레인에도
          적용됩니다. 문제를 재현하고, 전체를 파악하고, 단서를 읽고, 하나만 변경하고, 다시 테스트하세요.
        hints: >-
          파드의 이벤트를 자세히 읽으세요. 그런 다음 파드의 포트와 서비스의 대상 포트를 비교하고 `kubectl edit`로
          수정하세요.
    expectations:
      image: busybox:1.36 이미지를 사용하는 tickets 디플로이먼트
      started: 새 파드(몇 초 걸립니다)
      seats: SEATS 변수가 있는 tickets 디플로이먼트
      ready: 준비된 파드(몇 초 걸립니다)
      nginx: cinema 네임스페이스의 준비된 nginx 파드
      reachable: 80번 포트로 nginx에 연결되는 posters 서비스

parts:
  title: 컴포넌트
  live: 실시간
  step: "{count}단계 중 {number}단계"
  nothing: >-
    최근 변경 사항이 없습니다. 클러스터를 변경하는 명령을 실행하면 각 컴포넌트의 동작이 여기에 표시됩니다.
    (etcd는 최근 몇 분의 이력만 보관합니다.)
  who:
    you: 사용자
    person: 사용자 ({name})
    server: API 서버
    scheduler: 스케줄러
    kubelet: "{name}의 kubelet"
  box:
    you: 사용자
    done: (완료)
    checked: 인증 ✓  인가 ✓  어드미션 ✓
    authorization: 인증 ✓  인가 ✗
    admission: 인증 ✓  인가 ✓  어드미션 ✗
    refused: connection refused
    mute: etcd에 연결할 수 없음
    revision: 리비전 {revision}
    waits: "{pod}  Pending"
    off: "{program}: 중지됨"
    pods:
      other: containerd  파드 {count}
    services: kube-proxy  svc {count}
    homeless:
      other: 파드 {count}개 대기 중
    untended:
      other: 오브젝트 {count}개 조정 대기
  what:
    created: "{kind} {name} 생성"
    changed: "{kind} {name} 업데이트"
    scaled: "{kind} {name} 레플리카 {count}개로 스케일링"
    deleted: "{kind} {name} 삭제"
    cordon: "{name} 노드 차단(cordon)"
    bind: "{name} 파드를 {node} 노드에 바인딩"
    unschedulable: "{name} 파드 스케줄링 불가"
    preempt: "{name} 파드 선점"
    mirror: "미러 파드 {name} 생성"
    gone: "{name} 파드 제거"
    stopped: "{name} 파드 중지됨"
    ended: "{name} 파드 종료: {phase}"
    failing: "{name} 파드: {reason}"
    restarted: "{name} 파드 재시작 ({count})"
    running: "{name} 파드 준비됨"
    unready: "{name} 파드 준비 상태 해제"
    starting: "{name} 파드 시작, {image} 이미지 풀"
    joined: "{name} 노드 등록"
    nodeReady: "{name} 노드 준비됨"
    nodeLost: "{name} 노드에 접근할 수 없음"
    tainted: "{name} 노드에 테인트 추가"
    untainted: "{name} 노드의 테인트 제거"
    evicted: "{name} 파드 축출"
    garbage: "{kind} {name} 삭제"
    replicaset: "{kind} {name} 생성"
    resized: "{name} 레플리카 {count}개로 스케일링"
    pod: "{name} 파드 생성"
    fewer: "{name} 파드 삭제"
    job: "{name} 잡 생성"
    endpoints:
      other: "{name}: 엔드포인트 {count}개"
    counted: "{kind} {name}: {wanted}개 중 {count}개 준비"
    volume: "{name} 바인딩됨"
    furnished: "{kind} {name} 생성"
    made: "{kind} {name} 생성"
    removed: "{kind} {name} 삭제"
    refused: "거부됨: {verb} {kind} {name}"
    noted: "{kind} {name} 상태 업데이트"
  why:
    asked: >-
      사용자가 보낸 요청입니다. 인증, 인가, 어드미션 컨트롤을 통과했고 API 서버가 결과를 etcd에 저장했습니다. 명령은 여기서 끝나며, 이후
      단계는 API 서버를 감시하는 컴포넌트가 수행합니다.
    authorization: >-
      사용자는 인증되었지만 이 요청을 허용하는 RBAC 규칙이 없습니다: {message}. etcd는 변경되지 않았습니다. 롤과 롤바인딩으로 권한을 부여할
      수 있습니다.
    admission: >-
      요청은 인가되었지만 유효성 검사 또는 어드미션 컨트롤을 통과하지 못했습니다: {message}. etcd는 변경되지 않았습니다.
    cordon: >-
      노드를 스케줄링 불가로 표시했습니다. 기존 파드는 계속 실행되지만, 스케줄러는 이 노드에 새 파드를 할당하지 않습니다.
    deleted: >-
      삭제를 요청했습니다. 파드의 컨테이너 중지처럼 먼저 정리할 작업이 있으면, 담당 컴포넌트가 작업을 마칠 때까지 오브젝트가 남아 있습니다.
    bind: >-
      스케줄러는 노드가 없는 파드를 감시합니다. 부적합한 노드를 필터링하고 나머지에 점수를 매긴 결과 {node} 노드가 가장 높았습니다.
      스케줄러는 파드의 nodeName만 설정하고, {node} 노드의 kubelet이 파드를 시작합니다.
    unschedulable: >-
      스케줄러가 적합한 노드를 찾지 못해 이유를 기록했습니다: {reason}. 파드는 Pending 상태로 남고, 클러스터에 관련된 변경이 생기면
      스케줄러가 재시도합니다.
    preempt: 우선순위가 더 높은 파드를 배치할 노드가 없어, 스케줄러가 공간을 확보하려고 이 파드를 삭제합니다.
    mirror: >-
      {node} 노드의 kubelet이 매니페스트 디렉터리의 파일로 실행하는 스태틱 파드입니다. kubectl로 조회할 수 있도록 kubelet이 API 서버에 미러
      파드를 생성합니다.
    gone: >-
      컨테이너가 중지되었습니다. {node} 노드의 kubelet이 파드의 리소스를 정리하고 API 서버에 보고한 뒤에야 파드 오브젝트가 제거됩니다.
    ended: 파드의 모든 컨테이너가 종료되었습니다. {node} 노드의 kubelet이 결과를 파드의 상태에 기록합니다.
    failing: >-
      컨테이너가 종료되었거나 시작하지 못했습니다. {node} 노드의 kubelet은 대기 시간을 늘려 가며(백오프) 재시도합니다. 원인은
      `kubectl describe pod` 명령과 `kubectl logs` 명령으로 확인하세요.
    running: >-
      컨테이너가 실행 중이고, 준비성 프로브가 있다면 프로브도 통과했습니다. {node} 노드의 kubelet이 컨테이너 런타임에서 상태를 가져와 파드의
      상태에 기록합니다.
    unready: 파드가 준비 상태가 아닙니다. 다시 준비될 때까지 서비스는 이 파드로 트래픽을 보내지 않습니다.
    starting: >-
      {node} 노드의 kubelet은 해당 노드에 할당된 파드를 감시합니다. 컨테이너 런타임을 호출해 이미지를 가져오고 컨테이너를 시작하며, 진행
      상황을 파드의 상태에 기록합니다.
    node: kubelet이 API 서버에 노드를 등록하고 상태를 보고합니다. 노드가 Ready 상태가 되면 파드를 스케줄링할 수 있습니다.
    nodeLost: >-
      {name} 노드의 kubelet이 40초 동안 리스를 갱신하지 않아 노드 컨트롤러가 Ready 컨디션을 Unknown으로 설정합니다. 기존 파드는 실행 중일
      수도 있지만 새 파드는 스케줄링되지 않습니다.
    tainted: 테인트는 톨러레이션이 없는 파드가 노드에 배치되지 않게 합니다. 노드 컨트롤러는 노드 컨디션에 따라 테인트를 추가하거나 제거합니다.
    evicted: >-
      노드의 테인트에 대한 파드의 톨러레이션(기본 5분)이 만료되어 파드가 삭제됩니다. 컨트롤러가 다른 노드에 대체 파드를 생성합니다. kubelet이
      중지되어 있다면 복구된 뒤에 기존 컨테이너를 중지합니다.
    garbage: >-
      소유자 오브젝트가 삭제되어(ownerReferences 참고) 가비지 수집기가 이 오브젝트도 삭제합니다. 디플로이먼트를 삭제하면 레플리카셋과 파드도
      이 방식으로 삭제됩니다.
    replicaset: >-
      디플로이먼트 컨트롤러는 파드를 직접 생성하지 않습니다. 파드 템플릿의 리비전마다 레플리카셋을 생성하고 각각의 레플리카 수를 설정합니다.
    resized: >-
      디플로이먼트 컨트롤러는 레플리카셋의 replicas 필드만 변경합니다. 그러면 레플리카셋 컨트롤러가 그 수에 맞게 파드를 생성하거나 삭제합니다.
    pod: >-
      파드가 의도한 수보다 적어 {controller} 컴포넌트가 파드를 생성합니다. 새 파드는 아직 API 오브젝트일 뿐이며 노드도, 실행 중인 컨테이너도
      없습니다.
    fewer: "파드가 의도한 수보다 많아 {controller} 컴포넌트가 이 파드를 삭제합니다."
    job: 예약된 시각이 되어 크론잡 컨트롤러가 잡을 생성합니다. 그러면 잡 컨트롤러가 파드를 생성합니다.
    endpoints: >-
      엔드포인트슬라이스 컨트롤러는 서비스의 셀렉터와 일치하는 파드의 IP 주소를 기록합니다. 그러면 모든 노드의 kube-proxy가 이 주소로 연결을
      전달하도록 규칙을 업데이트합니다.
    counted: >-
      {controller} 컴포넌트가 오브젝트의 상태에 있는 파드 수를 업데이트했습니다. `kubectl get` 명령은 파드를 직접 세지 않고 저장된 이 값을
      표시합니다.
    volume: 퍼시스턴트볼륨클레임(PVC)이 퍼시스턴트볼륨에 바인딩되었습니다. 이제 서로를 참조하며, 이 PVC를 사용하는 파드가 시작될 수 있습니다.
    furnished: >-
      모든 네임스페이스에는 default 서비스어카운트와, 파드가 API 서버를 검증할 때 사용하는 CA 인증서가 담긴 컨피그맵이 자동으로 생성됩니다.
    other: 이 컴포넌트는 API 서버를 감시합니다. 관리하는 오브젝트가 변경되어 이 업데이트를 수행했습니다.
  is:
    kube-apiserver: >-
      다른 모든 컴포넌트는 API 서버를 통해 통신하며, etcd에는 API 서버만 연결합니다. API 서버는 모든 요청을 검사하고, 감시 중인 클라이언트에
      변경 사항을 전달합니다.
    etcd: >-
      etcd는 모든 오브젝트를 키별로 저장합니다. 쓸 때마다 리비전이 증가하며, 이 값이 오브젝트의 resourceVersion입니다. 다른 컴포넌트는 다시
      생성할 수 있지만 etcd에는 클러스터 상태가 있으므로 백업이 필요합니다.
    kube-controller-manager: >-
      kube-controller-manager는 여러 컨트롤러를 하나의 프로세스로 실행합니다. 각 컨트롤러는 한 종류의 오브젝트를 감시하며 현재 상태를 의도한
      상태에 맞춥니다.
    kube-scheduler: 스케줄러는 노드에 할당되지 않은 파드마다 노드를 선택하여 파드의 nodeName 필드에 기록합니다.
    kubelet: kubelet은 노드에 할당된 파드를 컨테이너 런타임으로 실행하고, 파드의 상태를 API 서버에 보고합니다.
    kube-proxy: >-
      kube-proxy는 서비스의 IP 주소로 향하는 연결을 파드 중 하나로 전달하는 규칙을 각 노드의 커널에서 관리합니다.
    coredns: CoreDNS는 클러스터의 DNS 서버입니다. 서비스를 감시하며, 파드가 조회하는 kubernetes.default.svc 같은 이름을 주소로 변환합니다.
  off:
    kube-apiserver: >-
      모든 API 요청이 실패하고 kubectl은 "connection refused" 오류를 출력합니다. 기존 파드는 계속 실행되며, 종료된 컨테이너는 kubelet이
      재시작합니다.
    etcd: API 서버가 오브젝트를 읽거나 쓸 수 없어 API 요청이 실패합니다. 기존 파드는 계속 실행됩니다.
    kube-controller-manager: >-
      컨트롤러가 실행되지 않으므로 새 디플로이먼트의 파드가 생성되지 않고, 삭제된 파드도 대체되지 않습니다. 기존 파드는 계속 실행됩니다.
    kube-scheduler: 새 파드가 노드에 할당되지 않고 Pending 상태로 남습니다. 기존 파드는 계속 실행됩니다.
    kubelet: >-
      이 노드에서 파드를 시작하거나 중지할 수 없지만 기존 컨테이너는 계속 실행됩니다. 40초 후 노드가 NotReady 상태가 되고, 다시 5분 후 파드가
      축출되어 다른 노드에서 대체됩니다.
    kube-proxy: >-
      기존 규칙은 커널에 남아 있으므로 기존 서비스는 계속 동작합니다. 다만 규칙이 업데이트되지 않아 새 서비스에는 접근할 수 없고, 삭제된
      파드로도 연결이 전달됩니다.
    coredns: 파드가 서비스 이름을 조회할 수 없습니다. IP 주소로는 여전히 연결할 수 있습니다.
  stop:
    typed: "{host} 호스트에서 실행: {line}"
    refused: "{host} 호스트의 오류: {answer}"
    elsewhere: >-
      이 컴포넌트의 매니페스트가 /etc/kubernetes/manifests 디렉터리와 /etc/kubernetes 디렉터리에 없어 이 단축키로는 옮길 수 없습니다. 다른
      방법으로 중지했다면 터미널에서 그 변경을 되돌리세요.
  request:
    title: 네트워크 요청
    none: >-
      이 화면을 연 뒤로 요청이 없습니다. 요청을 추적하려면 `kubectl exec POD -- curl SERVICE` 같은 명령으로 컨테이너에서 요청을 보내세요.
    position: "요청 {count}개 중 {number}번째"
    policies: "정책: {policies}"
    service: >-
      {asked} 서비스는 가상 IP 주소를 사용합니다. kube-proxy가 클라이언트 노드에 생성한 iptables 체인 {rule} 규칙이 목적지를 {server} 주소로
      변경했습니다.
    direct: 클라이언트가 서비스를 거치지 않고 {server} 주소에 직접 연결했습니다.
    outside: 목적지가 클러스터 외부에 있습니다.
    name: >-
      DNS 쿼리입니다. 클라이언트의 /etc/resolv.conf 파일이 CoreDNS 서비스를 가리키며, {server} 파드가 응답했습니다.
    nobody: >-
      {asked} 서비스에 준비된 엔드포인트가 없습니다. 셀렉터가 파드의 레이블과 일치하는지, 파드가 준비 상태인지 확인하세요.
    egress: "네트워크폴리시가 클라이언트의 이그레스 트래픽을 차단하여 연결 시간이 초과됩니다. 적용된 정책: {policies}."
    ingress: "네트워크폴리시가 {server} 파드로 가는 인그레스 트래픽을 차단하여 연결 시간이 초과됩니다. 적용된 정책: {policies}."
    refused: 요청이 {server} 주소에 도달했지만 해당 포트에서 수신 대기 중인 프로세스가 없습니다.
    lost: 응답이 없습니다. 사용되지 않는 주소이거나 트래픽이 중간에 차단되었습니다.
  object:
    title: "{kind} {name}, 리비전 {revision}"
    created: 이 단계에서 오브젝트가 생성되었습니다.
    removed: 이 단계에서 오브젝트가 삭제되었습니다. 마지막 상태는 다음과 같습니다.
    changed: 이 단계의 변경 사항
    whole: 이 단계 이후의 오브젝트

incident:
  title: 인시던트
  intro: >-
    인시던트는 정상 클러스터에 매번 새로운 장애를 일으킵니다. 과제에는 증상만 설명되며, 피해 없이 정상 상태로
    복구하면 어떤 방법이든 만점을 받습니다. 숫자를 눌러 레벨을 선택하세요.
  level1: 장애 1개.
  level2: 서로 다른 계층의 장애 2개.
  level3: 다른 장애를 가리는 장애를 포함한 3개 이상의 장애와 무해한 방해 요소.

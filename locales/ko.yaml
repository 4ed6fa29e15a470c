# 튜토리얼, 컴포넌트 화면, 대시보드의 한국어 문구. 용어는 kubernetes.io/ko를 따른다.
# 조사가 어긋나지 않도록 {자리 표시자} 뒤에는 조사가 아니라 명사를 쓴다: "{node} 노드가".

language: 한국어

app:
  lines: '{first}-{last}/{count}줄'
  menu: 메뉴
  close: 닫기
  'yes': 예
  cancel: 취소
  confirm: 확인
  moreLines: '{count}줄 더 있음'
  tooSmall: '창이 너무 작습니다. {columns}열, {rows}행 이상으로 조정하세요.'
  saveChanges: 변경 사항을 저장할까요?  y 예  n 아니요  Esc 취소
  quitUnsaved: 편집기의 저장하지 않은 변경 사항을 버리고 종료할까요?
  canceled: 취소했습니다.
  copy:
    copied: 복사했습니다.
    sent: 붙여넣기가 안 되면 마우스를 끄고({menuKey} m) 직접 선택하세요.
    failed: 복사되지 않았습니다. Shift를 누른 채 선택해 터미널에서 복사하세요.
  inputMethod: 한글 입력 중에는 글자 다음에 Enter
  creatingCluster: 클러스터를 만드는 중입니다(처음 한 번만)...
  waitingForLock: '실습 데이터를 사용 중인 프로세스({host}, PID {pid})를 기다리는 중...'
  mouseOn: 마우스를 켰습니다. 클릭과 스크롤을 쓸 수 있고, 드래그로 복사할 수 있습니다.
  mouseOff: 마우스를 껐습니다. 이제 터미널이 선택과 붙여넣기를 처리합니다.
  about: 설명
  search: '검색:'
  minutes: '{count}분'
  noAction: 이 화면에는 {menuKey} {letter} 동작이 없습니다.
  quitExam: 앱을 닫아도 시험 시간은 계속 흐릅니다. 그래도 종료할까요?
  searchKey: '/ 키로 검색'
  working: '처리 중...'
  opening: '여는 중...'

home:
  day: '{n}일째'
  openExam: 진행 중인 시험
  examTask: '진행 중인 시험, 문제 {n}/{of}'
  paused: '일시 정지됨({time} 남음)'
  over: 시간 종료
  sandboxInExam: 시험 중에는 샌드박스를 사용할 수 없습니다.
  tutorialInExam: 시험 중에는 튜토리얼을 사용할 수 없습니다.
  gradeExam: 시험 결과 보기
  examOver: 시험 시간이 끝났습니다. Enter 키를 누르면 채점합니다.
  waits:
    tomorrow: 내일부터
    from: '{time}부터'
    day: 오늘은 해도 반영되지 않으므로 내일 열립니다.
    solution: '풀이를 보았으므로 {time}에 열립니다. 그때 스스로 풀어 보세요.'
  experience:
    new:
      label: 쿠버네티스가 처음
    some:
      label: 경험이 조금 있음
  examIn:
    other: '시험까지 {count}일'
  examToday: 오늘 시험
  today: 오늘 할 일
  toGo: '{count}분 남음'
  repairs:
    title: 지난 시험에서 감점된 문제
    about: 시험 결과를 엽니다. 거기에서 원하는 문제를 만회할 수 있습니다.
  minutes: '{count}분'
  timeUsed: 오늘 학습 시간 채움
  optional: '선택, {count}분'
  incidentLevel: '고장 난 클러스터 복구 (난이도: {level})'
  kinds:
    tutorial: 튜토리얼
    drill: 드릴
    lab: 랩
    incident: 랩
    exam: 시험
    page: 문서
    test: 테스트
    retest: 재테스트
    repair: 만회
    home: 홈
  states:
    in-progress: 진행 중
    copied: 풀이 보고 해결
    unsolved: 미해결
    lost-test: '{points}/100점'
    repaired: '{points}/100점, 해결함'
    missed-mistake: 실수 있음
    skipped: 건너뜀
    withdrawn: 철회됨
    abandoned: 반영 안 됨
  when:
    today: 오늘
    yesterday: 어제
    earlier: '{days}일 전에'
  causes:
    new-lab: '아직 풀지 않은 랩입니다.'
    first-test: '이 역량에 랩이 필요한지 테스트로 알아봅니다.'
    sprint-record: 스프린트로 시험에 필요한 속도를 기릅니다. 최고 기록은 {record}입니다.
    slip-habit: '반복되는 실수: {slip}. {habit}'
    untested-skill: '"{skill}" 역량을 연습하는 랩입니다.'
    weak-skill: '"{skill}" 역량의 수준은 {strength}%입니다.'
    missing-domain: '예상 점수를 내려면 {domain} 테스트가 필요합니다.'
    failed-lab: '{when} 시도했지만 스스로 풀지는 못한 문제입니다.'
    copied-lab: '{when} 풀이를 보고 해결한 랩입니다. 이번에는 스스로 풀어 보세요.'
    practiced-skill: '{when} "{skill}" 역량을 연습했습니다. 도움 없이 풀 수 있는지 테스트로 확인하세요.'
    due-lab: '{when} 해결한 랩이며, 복습할 때가 되었습니다.'
    retest: '{when} 이런 문제에서 감점되었습니다. 이제 풀 수 있는지 이 재테스트로 확인하세요.'
    new-subject: '"{skill}" 중 처음 보는 문제입니다. 시험에서처럼 필요한 내용을 찾아보세요.'
    unmet-topic: '"{skill}" 중 아직 다루지 않은 부분입니다. 시험에서처럼 필요한 내용을 찾아보세요.'
    skipped-task: '{when} 건너뛴 문제입니다. 이제 힌트를 보면서 풀 수 있습니다.'
    offered-tutorial: '"{skill}" 주제가 처음이라면 이 튜토리얼로 배울 수 있습니다. 건너뛰어도 됩니다.'
    missed-mistake: 제출한 답에 실수가 있었습니다.
    due-skill: '{when} "{skill}" 테스트를 해결했으며, 다시 테스트할 때가 되었습니다.'
    lost-points: 지난 시험에서 이 문제로 {weight}점 중 {lost}점을 잃었습니다.
    early-review: 지금까지 배운 주제에는 새 랩이나 복습할 랩이 없습니다. 다음 복습 차례인 랩입니다.
    new-drills: 짧은 시간제한 문제로 시험에 필요한 속도를 기릅니다.
    due-drills: 복습할 때가 된 드릴입니다.
    incident: 실제 시험처럼 주제를 모르는 상태에서 원인을 찾아야 합니다.
    mock-exam: 한 번에 끝까지 치르세요. 시험 결과는 예상 점수에 가장 크게 반영됩니다.
    check-in: 시험이 며칠 남지 않았습니다. 체크인 점검 목록을 확인하세요.
    placement: 영역마다 짧은 문제 하나로 어디서 시작할지 알아봅니다.
    unfinished-drills: 건너뛴 드릴은 세지 않습니다. 이 항목을 마치는 데 필요한 {needed}개 중 {solved}개를 풀었습니다.
    abandoned: 시작하자마자 끝낸 시험이므로 예상 점수에 반영되지 않습니다.
    done: 완료했습니다.
    unsolved: 해결하지 못했습니다.
    final-check: 시험 막바지처럼 완성된 답안을 검증합니다.
    exam-slips: 지난 시험에서 다 푼 답안이 감점되었습니다. 그런 실수를 찾는 연습을 하세요.
    lost-test: 100점 중 {points}점을 받았습니다.
    skipped: 불이익 없이 건너뛰었습니다.
    withdrawn: 이의를 제기해 철회한 결과입니다.
    copied: 풀이를 보고 해결했습니다. 내일 다시 나옵니다.
    in-progress: 진행 중입니다. Enter를 눌러 계속하세요.
    exam-technique: 원격 데스크톱 사용법과 시험 시뮬레이터를 쓸 시기를 알아 두세요.
    warm-up: 오늘이 시험일입니다. 명령 몇 개로 손만 풀고, 새로운 것은 시작하지 마세요.
    omitted-items:
      other: 요구 사항 {count}개를 빠뜨렸습니다. 답안을 문제와 대조하는 연습을 하세요.
    unit-test: '{when} 튜토리얼에서 "{skill}" 역량을 배웠습니다. 얼마나 기억하는지 테스트로 확인합니다.'
    skipped-unit-test: '{when} "{skill}" 역량의 튜토리얼을 건너뛰었습니다. 그 튜토리얼이 필요한지 테스트로 확인합니다.'
    untaught-test: '"{skill}" 테스트에 필요한 내용을 익히는 랩입니다.'
    missed-drills: 지난번에 놓친 드릴입니다.
  domains:
    cluster-architecture: 클러스터 아키텍처
    workloads-scheduling: 워크로드와 스케줄링
    services-networking: 서비스와 네트워킹
    storage: 스토리지
    troubleshooting: 트러블슈팅
  tomorrow: 내일 할 일
  done: '{count}개 완료'
  more: '{count}개 더'
  nothingPlanned: 계획된 항목이 없습니다.
  dayDone: '{n}일째 완료'
  dayOver: '{n}일째 종료'
  goodLuck: 시험 잘 보세요
  tutorialCount: 튜토리얼 {total}개 중 {count}개 완료
  tutorialCountWithSkipped: 튜토리얼 {count}/{total}개 완료, {skipped}개 건너뜀
  facts:
    slip: '"{slip}" 실수가 사라졌습니다.'
    sprint: '스프린트 신기록: {speed}.'
  mock: 모의
  newDate: 새 시험 날짜 정하기
  examPassed: 시험 날짜가 지났습니다


settings:
  fields:
    experience:
      label: 경험
      about: 입문자는 튜토리얼로, 그 밖의 사용자는 짧은 첫 시험으로 시작합니다.
    examDate:
      label: 시험 날짜
      about: 시험 날짜를 입력하거나 비워 두세요. 시험 전에 모의고사가 배정됩니다. 오늘은 {today}입니다.
    kubernetes:
      label: 쿠버네티스 버전
      about: 응시할 시험의 버전을 고르세요. Linux Foundation의 FAQ에 나와 있으며, 2026년 12월에는 v1.37이었습니다. 열려 있는 과제, 진행 중인 시험, 샌드박스는 기존 버전을 유지합니다. https://docs.linuxfoundation.org/tc-docs/certification/faq-cka-ckad-cks
    minutes:
      label: 하루 학습 시간(분)
      about: 하루에 연습할 시간을 입력하세요. 시험이나 그날의 첫 튜토리얼 또는 랩은 더 오래 걸릴 수 있습니다.
    language:
      label: 언어
      about: 앱과 튜토리얼의 언어입니다. 문제, 고정 힌트, 해설, 문서 페이지의 본문은 영어로 표시됩니다.
    marks:
      label: 기호와 선
      about: 글꼴이나 터미널에서 기호와 선이 깨지거나 너무 넓게 표시되면 ASCII를 선택하세요.
  datePlaceholder: YYYY-MM-DD (선택 사항)
  invalidDate: '올바른 날짜를 YYYY-MM-DD 형식(예: {example})으로 입력하거나 비워 두세요.'
  pastDate: 이미 지난 날짜입니다. 오늘은 {today}입니다.
  invalidMinutes: '{minimum}에서 {maximum} 사이의 정수를 입력하세요.'
  saved: 설정을 저장했습니다.
  options:
    default: 기본값 ({version})
    new: 쿠버네티스가 처음
    some: 경험이 조금 있음
    unicode: 유니코드
    ascii: ASCII만 사용
    exam-soon: 곧 시험을 봄

progress:
  levels: '역량: 입증함 {proven}개, 연습함 {practiced}개, 배움 {learned}개, 아직 {notYet}개.'
  needs:
    tutorials: '예상 점수는 마지막 튜토리얼을 마치면 나옵니다. 지금까지 {needed}개 중 {count}개를 진행했습니다.'
    all: 예상 점수를 보려면 영역마다 테스트를 하나씩 치르거나 첫 시험을 치르세요.
    domains: '예상 점수를 보려면 다음 영역의 테스트를 치르세요: {domains}.'
    level: 지금까지의 문제는 쉬운 문제였습니다. 예상 점수를 보려면 테스트를 치르세요.
  expected: '예상 점수: 100점 중 {expected}점 ({low}~{high}점 예상). 합격선은 {pass}점입니다.'
  weakest: '가장 부족한 역량: {skill}({strength}%).'
  speed: 속도 때문에 약 {points}점을 잃습니다. 어느 역량에서 잃는 점수보다도 많으니 드릴로 속도를 기르세요.
  points: '{weight}점 중 {expected}점'
  untested: 미평가
  skillLegend: '배움: 튜토리얼을 마쳤거나 도움받아 해결. 연습함: 혼자 해결. 입증함: 최근 테스트에서 만점. ×: 감점됨. %: 아직 입증하지 않은 역량의 테스트에서 예상되는 득점률. 결과가 적으면 낮게 추정합니다.'
  legend: '날짜별 예상 점수   ┄ 합격선({pass}점)'
  mockExams: '모의고사: {dates}'
  examDate: '시험: {date}'
  noExamDate: 시험 날짜를 정하지 않았습니다.
  streak: '연속 학습: {count}일(최장 {longest}일)'
  lostStreak: '연속 학습: 없음(최장 {longest}일)'
  noStreak: '연속 학습: 아직 없음'
  unseen:
    other: '예상 점수는 테스트와 시험의 문제 {count}개를 근거로 합니다. 최근 결과와 시험이 가장 크게 반영됩니다.'
  skipped: 여기에는 건너뛴 시험 문제 {count}개가 0점으로 포함됩니다.
  withdrawn: 철회한 결과 {count}개는 제외했습니다.
  withWithdrawn: '포함하면 예상 점수는 {expected}점입니다.'
  pace: 목표 시간의 {percent}%를 사용합니다. 이 속도로는 120분 안에 시험의 {reached}%를 풀 수 있습니다.
  paceEnough: 목표 시간의 {percent}%를 사용합니다. 이 속도라면 120분 안에 모든 문제를 풀 수 있습니다.
  uncalibrated: 이 추정치는 실제 시험 결과로 보정되지 않았습니다.
  gaps:
    title: '합격 예상 판정에 필요한 것:'
    tutorials: 남은 튜토리얼 또는 모의고사.
    exam-level-tasks: '시험 수준의 테스트나 새 시험 문제 {needed}개. 현재 {count}개입니다.'
    domains: '다음 영역마다 테스트 1개: {domains}'
    score: '예상 점수의 하한이 {needed}점 이상이어야 합니다. 현재 하한은 {low}점입니다.'
    withdrawn: '철회한 결과를 포함한 예상 점수의 하한이 {needed}점 이상이어야 합니다. 현재 하한은 {low}점입니다.'
    exam-minutes: '최근 {days}일 동안 여러 영역의 새 문제 위주로 치른 시간제한 시험 {needed}분. 현재 {minutes}분입니다.'
    exam-score: '가장 최근의 시간제한 시험과 그 안의 새 문제에서 {needed}점. 현재 {score}점입니다.'
  verdicts:
    early: 아직 판단하기 이릅니다.
    not-ready: 아직 준비되지 않았습니다.
    close: 합격선에 가깝습니다.
    on-track: 순조롭습니다.
    unconfirmed: 시간제한이 있는 시험으로 아직 확인되지 않았습니다.
    withdrawn: 철회한 결과를 포함하면 아직 합격이 유력하지 않습니다.
    ready: 합격이 유력합니다.

result:
  columns:
    time: 시간
    target: 목표
    extraKeys: 추가 입력
    skipped: 건너뜀
    points: 점수
    practiced: 연습함
  next: 다음
  finished: 완료
  commands: 이 튜토리얼의 명령
  roundNumber: '{n}번째 라운드'
  withinTarget: 목표 시간 내 {inPar}개
  shorter: 더 짧게
  moreDrills: '드릴 {count}개 더 (Tab)'
  moreLines: '{count}줄 더 (Tab)'
  retryMissed: 놓친 드릴 {count}개 다시 풀기
  round:
    passed: '{time} 만에 모두 해결'
    partial: '{time} 만에 {attempted}개 중 {done}개 해결'
    failed: 해결한 드릴 없음
    skipped: 불이익 없이 건너뜀
    none: 풀이를 보고 연습함
  verdicts:
    passed: '{time} 만에 해결'
    best: '{time} 만에 해결, 최고 기록'
    partial: '{time} 동안 일부 해결'
    failed: '{time} 동안 해결하지 못함'
    skipped: 건너뜀
  underTarget: '목표 시간보다 {time} 빠름'
  overTarget: '목표 시간보다 {time} 느림'
  faster: '이전보다 {time} 단축, {toTarget}'
  notes:
    seen: 이미 본 문제이므로 예상 점수에 반영되지 않음
    retry: 다시 시도한 결과는 진도에 반영되지 않음
    solution: 풀이를 보고 해결
  estimate:
    first: '첫 예상 점수 {after}'
    same: '예상 점수 {after}, 변화 없음'
    changed: '예상 점수 {before} → {after}'
  finish: 멈춘 곳에서 이 문제 마무리하기
  startLab: 이 문제를 랩으로 시작하기
  reread: '튜토리얼 읽기: {title}'
  lesson: '처음이라면 먼저 배우세요: {title}'
  dayDone: 오늘 할 일을 모두 마쳤습니다
  leftToday: '오늘 {count}분 남음'
  noHint: 아직 실수를 찾지 못했습니다. 힌트를 보려면 랩으로 마무리하세요.
  showAll: '{key} 모두 보기'
  inEditor: '편집기 {time}'
  skippedTutorial: 도전 과제 통과, 튜토리얼은 건너뜀
  finishedIn: '{time} 만에 완료'
  exam:
    wonBack: '감점됐던 {count}개 해결'
    verdicts:
      passed:
        other: '{count}점 차로 합격'
      failed:
        other: '불합격: {count}점 부족'
      set: 이 세트의 점수
      none: 첫 시험 점수
    solved: '{minutes}분 동안 {total}문제 중 {count}문제 해결'
    taskCount:
      other: '{count}문제'
    skipped: 시도하지 않은 문제이므로 0점입니다.
    noSolution: 이 문제의 풀이가 보고서에 없습니다. 랩으로 시작하면 볼 수 있습니다.
    about: '{title} (문제 {n})'
  gains:
    first: '처음으로 해결한 랩'
    firstUnaided: '처음으로 해결한 랩, 힌트 없이 성공'
    wonBack: 이제 도움 없이 풀 수 있습니다
    repaired: 만회 완료. 시험 점수는 그대로
    repairedTest: 만회 완료. 테스트 점수는 그대로
    unaided: '힌트 없이 해결'
  failedMark: '! 실패한 명령'
  dayOver: '오늘 계획된 다른 항목이 없습니다'
  dayOpen: 오늘 할 일로 돌아가기
  repairs:
    count: '{total}개 중 {repaired}개 만회'
    done: 감점된 문제를 모두 만회했습니다
    end: 건너뛴 문제는 시험 보고서에 남아 있습니다
  missedPredictions: '빗나간 예상'

slips:
  title: 나의 실수
  times: '{count}회'
  share: '최근 답안 {answers}개 중 {count}회'
  points: '점수의 {count}%'
  today: 오늘
  sprint: 스프린트
  ordinals: 두 세 네 다섯 여섯 일곱 여덟 아홉 열
  recurring: '{slip}, {ordinal} 번째'
  frequent: '{slip}, 최근 {count}회'
  cleared: '더 이상 반복하지 않는 실수: {slips}.'
  sentences:
    namespace: '{subject}의 네임스페이스는 {expected}이어야 하지만 {found}였습니다.'
    notFound: '{wanted} 대신 {found} 네임스페이스를 조회했습니다.'
    noNamespace: '명령에 `-n {wanted}` 플래그가 없었습니다.'
    instead: '변경 사항이 {expected}이(가) 아닌 {found}에 적용되었습니다.'
    otherTask: '{target} 변경을 {task}번 문제의 호스트인 {host}에서 했습니다.'
    used: '{expected} 대신 {found} 값을 사용했습니다.'
    field: '{subject}의 {field} 값: {found} (문제가 요구한 값: {expected})'
    missing: '{subject}의 {field} 필드에 빠진 값이 있었습니다.'
    differs: '{subject}의 내용이 문제와 달랐습니다.'
    empty: '{subject} 파일이 비어 있었습니다.'
    unwanted: '문제가 요구하지 않은 변경: {subject}.'
    created: '문제가 요구하지 않은 생성: {subject}.'
    deleted: '문제가 요구하지 않은 삭제: {subject}.'
    finding: '기대: {expected}. 실제: {found}.'
    error: '명령이 실패했습니다: {error}'
    dryRun: 명령이 드라이 런으로만 실행되었습니다.
    notApplied: '{file} 파일을 저장했지만 적용하지 않았습니다.'
    notRestarted: '{subject} 변경 후 이를 읽는 프로그램을 재시작하지 않았습니다.'
    omitted: '{number}번 항목을 빠뜨렸습니다: {item}'

map:
  title: 역량
  domains: 영역
  cells:
    notYet: 아직
    learned: 배움
    practiced: 연습함
    proven: 입증함
    lostPoints: 감점됨
  drills:
    other: 짧은 시간제한 문제 {count}개
  set: 시간제한이 있는 새 문제 5개
  test: 도움 없이 푸는 새 문제
  moreLabs:
    other: 랩 {count}개 더 보기
  advice:
    set: 역량을 입증할 수 있지만 예상 점수에는 반영되지 않습니다.
    tutorial: 튜토리얼로 시작하세요.
    lab: 다음으로, 혼자서 랩을 해결하세요.
    test: '다음으로, 테스트를 치르세요. 예상 점수에 반영됩니다.'
    lostPoints: 지난 테스트에서 점수를 잃었습니다. 랩을 해결한 뒤 테스트를 다시 치르세요.
    passed: '이 역량의 최근 테스트에서 만점을 받았습니다.'
    repair: 다음으로, 감점된 문제를 해결하세요. 그 뒤에 재테스트가 있습니다.
    retest: 재테스트를 풀어 이제 할 수 있는지 확인하세요.
  noTest: 지금까지 배운 내용에 맞는 테스트가 이 역량에는 없습니다.

losses:
  title: 감점된 문제
  repair: 다음은 만회
  retestDue: 재테스트할 차례
  noTime: 시험 전 재테스트 없음
  more: '{count}개가 더 있습니다. 홈 화면의 역량 목록에서 모두 볼 수 있습니다.'
  sameItem: 이번 재테스트도 지난번과 같은 항목에서 감점되었습니다.
  sameSubject: 이번 재테스트에서도 감점되었습니다.
  returns: 오늘 만회하면 {date}부터 다시 재테스트할 수 있습니다.
  retestFrom: '{date}부터 재테스트'
  noRetest: 이 릴리스에는 이 문제를 재테스트할 문제가 없습니다.

course:
  title: 학습 과정
  earlier: 앞선 튜토리얼
  count: '{count}/{total}'
  next: 다음
  withHelp: 도움받음
  testDue: 테스트 차례
  testOn: '{weekday}요일 테스트'
  more: '{count}개 더: {titles}'
  end:
    verdict: 학습 과정을 모두 마쳤습니다
    learned: 지금까지 배운 역량
    levels: '입증함 {proven}개, 연습함 {practiced}개, 배움 {learned}개'
    outlook: 이제 오늘 할 일에는 테스트, 취약한 역량의 랩, 시간제한 시험이 나옵니다. 모든 영역의 테스트를 보면 예상 점수가 표시됩니다.

firstStart:
  intro: CKA(Certified Kubernetes Administrator) 시험을 연습하세요.
  facts: 역량 {count}개 · 쿠버네티스 v{version} 시뮬레이션
  position: '{n}/{of}'
  questions:
    experience: 어디서부터 시작할까요?
    examDate: 시험은 언제인가요?
    minutes: 하루에 몇 분 연습할까요?
  experience:
    new: '{tutorial}분 튜토리얼'
    some: '{placement}분짜리 첫 시험'
  shortage: 시간이 부족해서 계획에 모든 것을 넣을 수는 없습니다.
  advice: 모두 하려면 하루 {count}분이 필요합니다.

dates:
  months: 1월 2월 3월 4월 5월 6월 7월 8월 9월 10월 11월 12월
  weekdays: 월 화 수 목 금 토 일
  monthDay: '{month} {day}일'

skillNames:
  inspect-resources: 오브젝트와 이벤트
  pod-failures: 파드 장애
  kubelet: kubelet
  node-health: 호스트와 런타임
  apiserver: API 서버
  etcd: etcd
  scheduler-controllers: 스케줄러와 컨트롤러
  certificates: 인증서
  resource-usage: 리소스 사용량
  output-formats: JSONPath와 정렬
  container-logs: 컨테이너 로그
  crictl: crictl
  service-failures: 서비스 장애
  dns-failures: DNS 장애
  node-networking: kube-proxy와 CNI
  rbac: 롤과 바인딩
  service-accounts: 서비스어카운트
  kubeconfig: 사용자와 kubeconfig
  host-preparation: 호스트 준비
  kubeadm: kubeadm
  static-pods: 스태틱 파드
  cluster-upgrade: 클러스터 업그레이드
  node-maintenance: cordon과 drain
  etcd-backup: etcd 백업
  high-availability: 고가용성
  helm: Helm
  kustomize: Kustomize
  extension-interfaces: CNI, CSI, CRI
  crds: CRD와 오퍼레이터
  api-discovery: kubectl explain
  pod-connectivity: 파드 간 연결
  network-policies: 인그레스 정책
  egress-policies: 이그레스 정책
  services: ClusterIP 서비스
  external-services: NodePort, LoadBalancer
  endpoints: 엔드포인트
  gateways: 게이트웨이
  http-routes: HTTPRoute
  ingress: 인그레스
  coredns: CoreDNS
  service-dns: 서비스와 파드의 DNS
  deployments: 디플로이먼트
  rollouts: 롤아웃
  configmaps: 컨피그맵
  secrets: 시크릿
  autoscaling: 오토스케일링
  pods: 파드와 사이드카
  manifests: 매니페스트
  probes: 프로브
  jobs: 잡과 크론잡
  daemonsets-statefulsets: 데몬셋과 스테이트풀셋
  resources: 리소스 요청과 쿼터
  pod-placement: 어피니티와 우선순위
  taints: 테인트와 톨러레이션
  pod-security: 파드 보안
  storage-classes: 스토리지클래스
  volumes: 볼륨과 마운트
  access-modes: 접근 모드
  reclaim-policies: 반환 정책
  persistent-volumes: PV와 PVC

report:
  wrongHost:
    host: '{task}번 문제의 호스트인 {host}'
    node: '{task}번 문제의 노드인 {host}'
    created: '{place}에서 {targets}을(를) 생성했습니다.'
    changed: '{place}에서 {targets}을(를) 변경했습니다.'
    deleted: '{place}에서 {targets}을(를) 삭제했습니다.'
    right: 이 문제의 호스트는 {host}입니다.
    warning: 실제 시험에서는 이런 경고가 나오지 않습니다.
  passed: '100점 중 {score}점: 합격(합격선 {pass}점)'
  notPassed: '100점 중 {score}점: 불합격(합격선 {pass}점)'
  startingLevel: '100점 중 {score}점'
  time: '{duration} 중 {time} 사용'
  change: 이전 시험 대비 {change}점
  started: '{at} 시작, 시드 {seed}'
  lateWork: 시간이 끝난 뒤에 변경한 내용은 채점에 반영되지 않았습니다.
  hard: 합격하지 못한 고난도 시험은 예상 점수에 반영되지 않고 최근 시험으로도 치지 않습니다.
  hardPassed: 합격한 고난도 시험은 최근 시험으로 인정되며, 예상 점수를 낮추지 않습니다.
  allSeen: 모든 문제를 이미 본 적이 있어 이 시험은 예상 점수에 반영되지 않습니다.
  someSeen: 문제 {total}개 중 {seen}개는 전에 본 문제입니다. 나머지 문제에서는 배점의 {score}%를 받았습니다.
  pointsOf: '{earned}/{weight}'
  task:
    title: '문제 {n}: {title}'
    points: '{weight}점 중 {earned}점'
    time: '{time}(목표 {minutes}:00)'
    notAttempted: 시도하지 않음
    repaired: 만회함
    neverOpened: 열지 않음
    hosts: 호스트 {hosts}
    seen: 전에 본 문제
    withdrawn: 예상 점수에서 제외
  marks:
    seen: (본 문제)
    withdrawn: (철회)
  statuses:
    passed: 통과
    failed: 실패
    not scored: 채점 안 됨
  columns:
    docs: 문서
    domain: 영역
    points: 점수
    share: 득점률
    check: 검사 항목
    result: 결과
    expected: 기댓값
    found: 실제 값
    why: 이유
    date: 날짜
    exam: 시험
    time: 시간
  tasks: 문제
  solution: 풀이
  notes: 시험 메모
  analysis: 분석
  mistakes: 피해야 할 실수
  changes: 이 시험의 변경 사항
  next: 다음에 연습할 것
  showSolutions: 해결하지 못한 문제의 풀이를 보려면 `cka-lab exam report {number} --solutions`를 실행하세요.
  repairTasks: 감점된 다음 문제를 열려면 `cka-lab exam repair {number}`를 실행하세요.
  findMistakes: 해결하지 못한 문제의 실수를 찾으려면 `cka-lab exam report`를 실행하세요.
  scoreLevel: '100점 중 {score}점'
  scorePassed: '{score}/100, 합격'
  scoreNotPassed: '{score}/100, 불합격'
  practice: '{title} (일시 정지 허용)'
  previous: 이전 시험

work:
  below: '아래 {count}줄'
  closeBusy: 이 터미널을 닫고 실행 중인 명령을 중지할까요?
  exited: '마지막 셸이 종료되어 새 셸을 열었습니다. 나가려면 {backKey}을 누르세요.'
  changedSinceQuestion: 다른 창에서 작업을 열거나 닫아서 아무것도 변경하지 않았습니다.
  replaced: 다른 창에서 클러스터가 교체되어 이 터미널이 닫혔습니다.
  sandbox: >-
    이 클러스터에서 자유롭게 실험하세요. 변경 사항은 저장되며 채점되지 않습니다. 노드에 접속하려면 `ssh node01` 명령을 실행하세요. 클러스터를 초기화하려면 {menuKey} r을 누르세요.
  resetSandbox: 샌드박스 클러스터와 파일을 삭제하고 새로 만들까요?
  newSandbox: 샌드박스 클러스터를 새로 만들었습니다.
  placeholdersOn: 플레이스홀더를 켰습니다. 알 수 없는 이미지는 범용 웹 서버로 실행됩니다.
  placeholdersOff: 플레이스홀더를 껐습니다. 알 수 없는 이미지는 가져올 수 없습니다.
  labels:
    test: '테스트'
    exam: '시험'
    finalCheck: 최종 점검
    drills: '드릴'
    sprint: 스프린트
    tutorial: '튜토리얼'
    scenario: '시나리오'
    sandbox: '샌드박스'
    lab: 랩
    live: 실시간
  notes:
    task: '문제'
    more: '더 보기'
    unzoom: '확대 해제'
    scroll: 스크롤
    wholeTask: 문제 전체
    enlarge: 크게 보기
  whyAgain: 명령을 실행하거나 {hintKey}을 눌러 다음 단계를 보세요.
  above:
    other: '위 {count}줄'
  keys: 앱에서 F2는 채점, {hintKey}은 힌트, {helpKey}은 키 목록, {menuKey}는 메뉴입니다.

objects:
  none: '문제에 나오는 오브젝트가 생성되면 여기에 표시됩니다.'
  unavailable: 'API 서버에서 오브젝트를 조회할 수 없습니다.'
  ready: '{ready}/{count} 준비됨'
  complete: '{done}/{count} 완료'
  endpointReady: '준비됨'
  notReady: '준비 안 됨'
  keys:
    other: '키 {count}개'
  selects:
    other: '파드 {count}개 선택'
  noneOwn: '워크로드나 서비스 같은 오브젝트를 생성하면 여기에 표시됩니다.'

test:
  submit: '클러스터를 지금 상태 그대로 한 번만 채점합니다.'
  end: '"{title}" 테스트를 끝낼까요? 지금 상태로 채점됩니다.'
  endForExam: '"{title}" 테스트를 지금 상태로 채점하고 {minutes}분 시험을 시작할까요?'
  noHelpCommand: 테스트가 진행 중입니다. `cka-lab submit`으로 채점한 뒤 랩으로 이어 가세요.
  none: '진행 중인 테스트가 없습니다. 작업을 채점하려면 `cka-lab check` 명령을 실행하세요.'
  submitTitle: '제출할까요?'
  keepWorking: '계속 풀기'
  introTitle: '첫 테스트'
  intro: '테스트는 채점이나 힌트 없이 문서만 보고 푸는 새 문제입니다. F2로 한 번만 제출하며, 예상 점수에 반영됩니다. 제출한 뒤에는 랩으로 이어서 풀 수 있습니다.'

dispute:
  withdraw: '이 결과를 철회하고 홈 디렉터리에 버그 보고서를 저장할까요?'
  save: '홈 디렉터리에 버그 보고서를 저장할까요?'
  restore: '철회한 결과입니다. 복원할까요?'
  withdrawn: '철회했습니다. 저장: ~/{name}'
  saved: '저장: ~/{name}'
  restored: '결과를 복원했습니다.'

lab:
  nothingOpen: '진행 중인 랩이나 시험이 없습니다.'
  hintOf: '힌트 {number}/{total}'
  or: '또는'
  connect: '{commands} 명령으로 접속하세요. sudo에는 비밀번호가 필요 없습니다.'
  namespace: '네임스페이스: `{namespace}`'
  commands:
    usage: '사용법: cka-lab COMMAND'
    check: '작업 채점'
    submit: '테스트 제출'
    hint: '다음 힌트 보기'
    task: '문제 전체 보기'
    next: '추천 랩 시작'
    reset: '랩을 다시 시작합니다'
    review: '결과를 보거나 되돌아갑니다: review [--retry COMMAND_NUMBER]'
    reviewUsage: '앱에서는 `cka-lab review` 또는 `cka-lab review --retry NUMBER` 명령을 실행하세요'
    outside: 이 명령은 앱 밖에서 실행하세요.
    onlyInLab: '이 화면에서는 {name} 명령을 사용할 수 없습니다'
    why: '장애 원인 설명: why [KIND/NAME [-n NAMESPACE] | -- COMMAND]'
    more: '다른 동작은 {menuKey} 키를 누르세요. 그 밖의 명령은 앱 밖에서 실행합니다.'
    unknown: '앱에서는 "{name}" 명령을 사용할 수 없습니다'
    noArguments: '앱에서는 {name} 명령에 인수를 줄 수 없습니다'
    noLab: '진행 중인 랩이 없습니다. `cka-lab next` 명령으로 시작하세요.'
    solved: '100점 중 {points}점: 해결'
  preparing: '"{title}" 랩 준비 중...'
  setupFailed: 랩 준비 단계가 실패했습니다
  checking: 채점 중...
  start: '"{title}" 랩을 시작할까요?'
  reset: 작업을 버리고 이 랩을 초기화할까요?
  restart: '작업을 버리고 "{title}" 랩을 다시 시작할까요?'
  switch: '"{title}" 랩의 작업을 버리고 전환할까요?'
  stop: '"{title}" 랩을 끝내고 작업 내용을 버릴까요?'
  unsolved: 먼저 이 랩을 해결하거나 {backKey} 키로 다른 랩을 선택하세요.
  inExam: 시험 중에는 랩을 사용할 수 없습니다.
  paused: '일시 정지'
  findingHint: '힌트를 찾는 중...'
  knowsSolution: 최근에 풀이를 보았으므로 풀이를 보고 해결한 것으로 기록됩니다.
  findingCause: '원인을 찾는 중...'
  status:
    solved: 해결했습니다
    recovering: 해결했습니다. 클러스터 반영에 시간이 걸립니다.
    broken: 해결했지만 지금은 통과하지 않습니다.
    constraint: 모든 항목을 통과했지만 제약 조건을 어겼습니다.
  preparingSolution: '풀이를 준비하는 중...'

steps:
  warning: '경고: {warning}'
  needs: '이 시나리오에는 cka-lab이 시뮬레이션하지 않는 다음 항목이 필요합니다.'
  problem: '설정: {file}: {reason}.'
  problemAt: '설정: {file} {line}행: {reason}.'
  checkLimits: 'cka-lab이 다음 항목을 시뮬레이션하지 않으므로, 풀이가 맞아도 채점에 실패할 수 있습니다.'
  intro: 소개
  finished: 완료
  done: 시나리오를 끝까지 진행했습니다.
  folded: ({hintKey} 키로 펼치기)
  opening: 다음 단계를 준비하는 중...
  skip: 이 단계를 건너뛸까요? 이후 단계에 영향을 줄 수 있습니다.
  noHints: 이 페이지에는 힌트가 더 없습니다.
  setupFailed: 준비 과정에서 오류가 있었습니다. {helpKey}을 눌러 확인하세요.
  continued: 중단한 곳부터 계속합니다. 처음부터 하려면 {menuKey} r을 누르세요.
  preflight: 그대로 시작할 수 있습니다. 통과할 수 없는 단계는 {menuKey} k로 건너뛰세요.
  course:
    note: '{total}개 중 {count}개 완료'
    completed: 완료
    open: 진행 중
    invalid: 오류

check:
  passed: '통과'
  failed: '실패'
  notScored: '점수 보류'
  expected: '기댓값:'
  found: '실제 값:'
  why: '중요한 이유:'
  output: '출력:'
  more: '외 {count}개'
  deferred: '조건을 충족했습니다. 다른 검사를 통과하면 점수에 반영됩니다.'
  concealed:
    other: '원인이 드러나므로 숨긴 요구 사항 {count}개'
  concealedInReview:
    other: '검사 {count}개는 아직 통과한 적이 없습니다. 증상은 `cka-lab check`로 확인하세요.'
  sameAsAbove: '위의 검사와 같은 이유로 실패합니다.'
  sameReason:
    other: '같은 이유로 {count}개 더 실패'
  item: '{number}번 항목'
  deferredTitle: '{title} (다른 항목을 통과하면 반영)'
  total: '100점 중 {points}점'
  step:
    passed: '{n}/{of}단계를 통과했습니다.'
    unchecked: '{n}/{of}단계는 채점 없이 완료되었습니다.'
    failed: '{n}/{of}단계를 통과하지 못했습니다{reason}.'
  count: '{count}개 중 {passed}개'
  heading: '검사'
  others:
    other: '다른 검사 {count}개'
  othersDeferred:
    other: '다른 검사 {count}개는 위 항목 중 하나를 통과하면 채점됩니다'
  constraints: 제약 조건
  afterItems:
    other: '{items}번 항목 완료 후'

sideEffects:
  first: '해결했지만 {text}.'
  further: '또한 {text}.'
  latent: '파드를 다시 시작하고 나면 {text}'
  kinds:
    active: '{scope}에서 {name} 서비스가 더 이상 실행되지 않습니다'
    enabled: '{scope} 부팅 시 {name} 서비스가 더 이상 시작되지 않습니다'
    component: '{scope}에서 {name} 컴포넌트가 더 이상 실행되지 않습니다'
    api: 'API 서버가 더 이상 응답하지 않습니다'
    ready: '{scope} 노드가 더 이상 Ready 상태가 아닙니다'
    schedulable: '{scope} 노드에 더 이상 스케줄링할 수 없습니다'
    workload: '{scope} 네임스페이스의 {objectKind} {name}에 준비된 파드가 없습니다'
    service: '{scope} 네임스페이스의 Service {name}에 준비된 엔드포인트가 없습니다'
    dns: '새 네임스페이스의 파드에서 클러스터 DNS 조회가 실패합니다'
    defaultClass: '클러스터에 기본 StorageClass가 더 이상 없습니다'
    deleted: '{scope} 네임스페이스에 {objectKind} {name} 오브젝트가 더 이상 없습니다'

walkthrough:
  start: 풀이는 문제의 초기 상태에서 시작합니다.
  ownShell: base$ 뒤의 명령은 `cka-lab shell`에서 입력하세요.
  docs: '{site}에서 "{search}" 키워드로 검색하고 "{title}" 문서를 여세요.'
  docsSection: '{site}에서 "{search}" 키워드로 검색하고 "{title}" 문서의 "{section}" 절로 이동하세요.'
  apiServerOutage: 테스트, 시험, 실제 클러스터에서는 이렇게 수정한 뒤 API 서버가 최대 1분 동안 응답하지 않습니다.
  docsSamePage: '같은 문서의 "{section}" 절도 참고하세요.'
  wait:
    other: 약 {count}초 기다리세요.
  copy: 직접 실행한 결과에서 {name} 값을 복사하세요.
  reveal: 다음 단계에는 답의 일부가 있어 이번 시도는 연습으로 인정되지 않습니다. 볼까요?

alternatives:
  mistakes: '다음과 같은 경우 감점됩니다:'
  solutions: 다른 풀이

review:
  examTitle: '문제 {task}: {title} ({exam})'
  step:
    save: '({line} 저장)'
    files: '(작업 디렉터리에서 {line} 변경)'
    background: '(백그라운드 작업)'
    client: '(API 클라이언트: {line})'
    continued: '(계속) {line}'
  headline:
    time: '{time}(목표 {target})'
    commands:
      other: '명령 {count}개'
    failed: '실패 {count}개'
    slips:
      other: '실수 {count}개'
    check:
      other: '채점 {count}회'
    hint:
      other: '힌트 {count}개'
    why:
      other: 'why {count}회'
    solution: '풀이 확인'
    inProgress: '진행 중'
    retry: '{attempt}번 시도의 {command}번 명령부터 다시 풀기'
    share: '배점의 {points}%'
    noScore: '점수 없음'
  columns:
    time: '시간'
    host: '호스트'
    command: '명령'
    points: '점수'
    share: '%'
  note:
    broke: '더 이상 통과하지 않음: {title}'
    passed: '새로 통과함: {title}'
    failed: '실패했습니다(종료 상태 {status}).'
    interrupted: '중단되었거나 아직 실행 중입니다.'
    shorter: '더 짧은 명령: {line} (드릴 {drill})'
    request: '이후 {time}: {request}.'
    start: '호스트: {host}. 시각: {time}.'
    end: '소요 시간: {duration}. 종료 상태: {status}.'
    score: '실행 후: {score}.'
    input: '표준 입력'
  request:
    check: '채점'
    hint: '힌트'
    why: 'why'
    solution: '풀이'
    after: '{time}: {number}번 명령 이후 {request}.'
    first: '{time}: 첫 명령 전에 {request}.'
  outcome:
    passed: '통과'
    passedWith: '{command}번 명령에서 통과'
    intact: '처음부터 끝까지 통과'
    broken: '{command}번 명령 때문에 실패'
    neverReached: '한 번도 통과하지 못함'
    failed: '실패'
    unknown: '채점하지 못함'
  finding: '기댓값: {expected}. 실제 값: {found}'
  time: '총 {total}: 읽기와 입력 {other}, 편집기 {editor}, 문서 {docs}, 명령 실행 {commands}.'
  pause: '가장 오래 멈춘 시간: {before}번 명령 전 {duration}.'
  fault:
    evidence: '{time}에 단서가 처음 표시됨(명령 {command})'
    noEvidence: '출력에서 단서를 찾지 못함'
    repair: '{time}에 복구(명령 {command})'
    later: '{duration} 후'
    noRepair: '복구가 확인되지 않음'
    shortest: '가장 빠르게 찾는 방법:'
  item:
    slip: '명령 {command}: {kind}. {message}'
    failed: '명령 {number}, 종료 상태 {status}: {line}'
    shorter: '명령 {command}: {line} (드릴 {drill})'
  section:
    items: '문제'
    checks: '검사'
    requests: '요청한 채점과 도움'
    faults: '장애'
    slips: '실수'
    failed: '실패한 명령'
    shorter: '더 짧은 명령'
    time: '시간'
  progress: '상태 채점 중({n}/{of})...'
  command: '명령 {number}'
  earlierCommands: 다음 명령은 이미 실행되었습니다. 출력은 기록되지 않았습니다.
  commands: 입력한 명령

sentences:
  needsVim: '이 학습에는 vim이 필요합니다. 설치 명령: {command}'
  updated: 'cka-lab이 업데이트되어 다시 시작해야 합니다. 작업은 저장되어 있습니다.'
  finding: '기댓값: {expected}. 실제 값: {found}.'
  otherNamespace: '실패한 뒤 {namespace} 네임스페이스에서 성공했습니다.'
  otherHost: '{first}에서 실패한 뒤 {second}에서 성공했습니다.'
  unverified: '마지막 변경의 결과를 확인한 명령이 없고, 문제도 완료되지 않았습니다.'
  recordTruncated: '기록이 크기 제한에 도달해 이후의 명령과 점수가 없습니다.'
  recordOfOtherVersion: '다른 버전의 cka-lab에서 기록한 시도이므로 다시 채점하거나 다시 풀 수 없습니다.'
  recordIncomplete: '기록이 완전하지 않아 일부 명령이 빠졌을 수 있습니다.'
  rescored: '기록된 점수입니다. 아래의 명령과 검사는 현재 규칙으로 채점했습니다.'
  statesMissing: '이 시도의 일부 상태가 저장되지 않아 해당 점수가 없습니다.'
  cannotRetry: '{id}번 시도는 다른 버전의 cka-lab에서 기록했으므로 다시 풀 수 없습니다.'
  cannotRetryCommand: '상태가 저장되지 않아 {command}번 명령부터 다시 풀 수 없습니다.'
  noReviewsInExam: '시험 중에는 리뷰를 볼 수 없습니다.'
  taskOmitted: '{n}번 문제는 제외되었습니다. {lab} 랩을 사용할 수 없고, 대신할 {domains} 영역의 랩도 없습니다.'
  taskReplaced: '{lab} 랩을 사용할 수 없어 {n}번 문제는 "{title}" 랩으로 대체되었습니다.'
  examShort: '사용할 수 있는 랩은 시험 시간 {minutes}분 중 {filled}분 분량뿐입니다.'
  oneLabMatches: '문제 {tasks}개를 요청했지만 조건에 맞는 랩은 1개뿐입니다.'
  fewLabsMatch: '문제 {tasks}개를 요청했지만 조건에 맞는 랩은 {labs}개뿐입니다.'
  fewMinutes: '{minutes}분을 요청했지만 조건에 맞는 랩은 {filled}분 분량뿐입니다.'
  fewTopicTasks: '이 주제에는 서로 다른 문제가 적어 {tasks}개만 나옵니다.'
  seenTopicTasks: '이 중 {tasks}개는 이름과 값만 다를 뿐 전에 본 문제입니다.'
  setOffer: '이 주제의 새 문제를 풀려면 `cka-lab exam start {topic}` 명령을 실행하세요.'
  noGeneratedTasks: '{domains} 영역에는 생성형 문제가 없습니다.'
  noLabsForExam: '이 시험에 사용할 수 있는 랩이 없습니다.'
  examInProgress: '이미 진행 중인 시험이 있습니다. 먼저 그 시험을 끝내세요. 아직 풀지 않았다면 `cka-lab exam cancel`로 취소할 수 있습니다.'
  notInExam: '시험 중에는 사용할 수 없습니다. 먼저 시험을 끝내세요. 아직 풀지 않았다면 `cka-lab exam cancel`로 취소할 수 있습니다.'
  examChanged: '다른 창에서 시험을 일시 정지했거나 끝냈습니다.'
  examPaused: '시험이 일시 정지되었습니다. 계속하려면 시험을 재개하세요.'
  timeIsUp: '시간이 끝났습니다. 결과를 보려면 시험을 끝내세요.'
  taskClusterMissing: '{n}번 문제의 저장된 클러스터를 찾을 수 없습니다.'
  noMissedDrills: '놓친 드릴이 없습니다.'
  tutorialBlocked: '진행 중인 랩이나 시험이 있습니다. 끝내거나 중지한 뒤 이 튜토리얼을 여세요.'
  otherCluster: '다른 클러스터를 사용 중입니다. `cka-lab tutorial {id}` 명령으로 튜토리얼을 계속하세요.'

editor:
  position: '{line}/{count}행, {column}열'
  modified: '{name} (수정됨)'
  standIn: '{name} 프로그램이 없어 내장 편집기를 열었습니다. 사용할 키는 아래에 있습니다.'
  taskKey: 'F1 또는 :Task'
  docsKey: 'F8 또는 :Docs'
  closeTask: '문제를 닫으려면 F1 키를 누르거나 :Task를 실행하세요'
  adviceKeys: 'F8 닫기'
  listKeys: 'Enter 열기  / 검색  F8 닫기'
  pageKeys: 'Tab 다음 예제  Enter 삽입  Backspace 모든 페이지  F8 닫기'

docs:
  title: 문서
  noMatch: '"{query}"에 해당하는 페이지가 없습니다.'
  groups:
    task: '이 문제의 문서'
    kubectl: 'kubectl'
    cluster-architecture: '클러스터 아키텍처'
    workloads-scheduling: '워크로드와 스케줄링'
    services-networking: '서비스와 네트워킹'
    storage: '스토리지'
    troubleshooting: '트러블슈팅'
    tutorials: '튜토리얼'
  saved: '저장 위치: {path}'
  busy: 터미널이 사용 중이어서 명령을 붙여 넣지 못했습니다.
  tutorialTitle: '튜토리얼: {title}'
  closed: F8을 누르면 이 문제의 문서가 열립니다.
  memorize: 실제 시험의 문서에는 없는 내용이므로 외워 두세요.
  closedSection: 실제 시험의 문서에는 없는 내용이므로 테스트와 시험에서는 닫혀 있습니다.
  match: '일치 {n}/{count}'

actions:
  close:
    label: 닫기
  sections:
    home:
      label: 홈
    labs:
      label: 랩
    drills:
      label: 드릴
    tutorials:
      label: 튜토리얼
    exams:
      label: 시험
    sandbox:
      label: 샌드박스
    previous:
      label: 이전 탭으로 이동
    next:
      label: 다음 탭으로 이동
  open:
    label: 열기
    help: 선택한 항목 열기
  start:
    label: 시작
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
  describe:
    label: 상세 정보
    help: '선택한 항목에 `kubectl describe` 실행'
  placeholders:
    label: 플레이스홀더
    help: 시뮬레이션되지 않는 이미지의 플레이스홀더 켜기 또는 끄기
  resetSandbox:
    label: 초기화
    help: 샌드박스를 같은 프로필의 새 클러스터로 교체
  why:
    label: 힌트
    help: 마지막으로 실패한 명령이나 비정상 상태를 설명합니다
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
    course:
      label: 코스
      help: 시나리오 목록으로 이동
  tutorial:
    label: 튜토리얼
    help: 튜토리얼 시작 또는 계속
    next:
      label: '다음: {title}'
    previous:
      label: 이전
      help: 이전 단계로 이동
    skip:
      label: '{seconds}초 건너뛰기'
    restart:
      label: 다시 시작
      help: 이 단계나 튜토리얼 전체를 다시 시작합니다
    finish:
      label: 마치기
      help: 튜토리얼을 마치고 오브젝트 삭제
    testOut:
      label: 이미 알아요
      help: 마지막 도전 과제로 갑니다. 통과하면 튜토리얼을 건너뜁니다
    teachMe:
      label: 처음부터 배우기
      help: 튜토리얼을 첫 단계부터 진행합니다
    skipStep:
      label: '건너뛰기'
      help: '이 단계를 자동으로 완료합니다'
    exit:
      label: '튜토리얼 종료'
      help: '튜토리얼 목록으로 갑니다. 진행 단계는 저장됩니다'
  settings:
    label: 설정
    save:
      label: 저장
    change:
      label: 변경
  labs:
    difficulty:
      label: 난이도
      help: '난이도로 필터링: 쉬움, 실전, 어려움'
    state:
      label: 상태
      help: '상태로 필터링: 새 랩, 진행 중, 시도함, 해결, 복습, 실제 클러스터에서 통과'
    stop:
      label: 랩 끝내기
      help: 진행 중인 랩을 끝냅니다
  dispute:
    label: 이의 제기
    help: 잘못되었다고 생각하는 결과를 철회하고 버그 보고서를 저장하거나, 철회한 결과를 복원
  lab:
    submit:
      label: 제출
      help: 테스트를 채점합니다. 이후 문제는 랩으로 이어집니다
    check:
      label: 채점
      help: 작업 채점
    hint:
      label: 힌트
      help: 다음 힌트 보기
    solution:
      label: 풀이
      help: 풀이를 한 단계씩 보기
    skip:
      label: 건너뛰기
      help: 시험에서 감점된 다음 문제로 이동
    nextStep:
      label: 다음 단계
      help: 풀이의 다음 단계 보기
    reset:
      label: '다시 시작'
      help: 랩을 시작 상태로 초기화
    next:
      label: 다음
      help: 이 랩을 해결한 뒤 오늘 할 일의 다음 항목으로 이동
    result:
      label: 결과
      help: 채점 결과와 명령을 보고, 원하는 명령부터 다시 시도합니다
  drill:
    hint:
      label: 힌트
      help: 힌트 보기. 놓친 드릴로 기록됩니다
    next:
      label: 다음 드릴
    finalCheck:
      label: 다음
      help: 다른 최종 점검 시작
    giveUp:
      label: 포기
      help: 다음 드릴로 넘어갑니다. 풀이는 결과에 나옵니다
    solution:
      label: 풀이
      help: 포기하고 풀이를 한 번 입력합니다. 이 드릴은 나중에 다시 나옵니다
    skip:
      label: 건너뛰기
      help: 풀이를 입력하지 않고 계속
    end:
      label: 라운드 종료
    retry:
      label: 놓친 드릴 다시
      help: 놓친 드릴로 라운드 시작
    again:
      label: 한 번 더
  drills:
    expand:
      label: 펼치기
      help: 선택한 그룹의 드릴 표시
    collapse:
      label: 접기
      help: 선택한 그룹의 드릴 숨기기
  work:
    scrollUp:
      label: 스크롤
      help: 터미널을 스크롤합니다
    scrollDown:
      label: 아래로 스크롤
    shrink:
      label: 문제 영역 줄이기
    enlarge:
      label: 문제 크기
      help: 문제 영역을 키웁니다
    wholeTask:
      label: 문제 전체
      help: '다음 명령 전까지 문제 전체를 표시합니다'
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
    zoom:
      label: '확대'
      help: '터미널만 표시합니다'
    unzoom:
      label: '확대 해제'
    insert:
      label: '입력'
      help: '도움말 패널의 다음 명령이나 문제의 다음 이름을 입력합니다'
    insertPrevious:
      label: '이전 명령이나 이름 입력'
    focus:
      label: 포커스
      help: 스크롤할 다음 영역으로 포커스를 옮깁니다
    pageUp:
      label: 위 페이지
      help: 패널이나 터미널을 위로 스크롤합니다
    pageDown:
      label: 아래 페이지
      help: 패널이나 터미널을 아래로 스크롤합니다
  exam:
    number:
      label: 번호로 문제 선택
    back:
      label: 뒤로
      help: 풀고 있던 문제로 돌아가기
    flag:
      label: 검토 표시
      help: 검토할 문제로 표시 또는 해제
    unflag:
      label: 검토 해제
    done:
      label: '답변 완료'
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
      label: 일시 정지
      help: 시험을 일시 정지합니다
    resume:
      label: 재개
    finish:
      label: 제출
      help: 시험 제출
    cancel:
      label: 시험 취소
      help: 시도한 문제가 없으면 시험 취소
    topic:
      label: 선택·해제
      help: 주제 선택 또는 해제. 선택하지 않으면 모든 주제가 포함됩니다
    longer:
      label: 길게
      help: 제한 시간과 문제 수 늘리기
    shorter:
      label: 짧게
      help: 제한 시간과 문제 수 줄이기
    practice:
      label: 일시 정지 허용
  review:
    details:
      label: 열기
      help: 명령 전체와 입력을 봅니다
    retry:
      label: 여기서 다시
      help: 이 명령 직전의 클러스터로 되돌려 랩으로 이어 갑니다
  result:
    next:
      label: 다음
      help: '''다음''에서 선택한 항목 시작'
    restart:
      label: 다시 시작
    analysis:
      label: 분석
      help: 조언, 실수, 이전 시험 보기
    finish:
      label: 랩으로 마무리
    startLab:
      label: 랩으로 시작
    terminal:
      label: 터미널
      help: 터미널로 돌아갑니다
    commands:
      label: 명령
    checks:
      label: 모든 검사
      help: 항목별 점수와 결과를 모두 봅니다
    task:
      label: 내 명령
      help: 선택한 문제의 결과를 엽니다
  map:
    skills:
      label: 역량
      help: 역량을 이름으로 보기
    move:
      label: 영역
    list:
      label: 연습
      help: 이 역량의 연습 선택
    today:
      label: 오늘 할 일
  firstStart:
    continue:
      label: 계속
    language:
      label: 언어
  results:
    save:
      label: 저장
      help: 보고서를 마크다운 파일로 저장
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
      label: '트래픽'
      help: 컨테이너 간 네트워크 요청 보기
    components:
      label: 컴포넌트
    dashboard:
      label: 대시보드
    objects:
      label: 오브젝트
  pages:
    keep:
      label: 터미널
      help: 이 문서를 패널로 남기고 터미널에 입력합니다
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
  clearSearch:
    label: 지우기
    help: 검색어와 필터 지우기
  search:
    label: 검색
  endSearch:
    label: 완료
    help: 검색어를 유지하고 입력을 끝냅니다
  practiceSlip:
    label: 연습
  startEarly:
    label: 미리 시작
  live:
    label: 실시간
    help: 명령에 따라 바뀌는 클러스터 그림을 봅니다
  hints:
    what:
      label: 다른 점
      help: 다음 힌트를 봅니다
    cause:
      label: 원인
      help: 다음 힌트를 봅니다
    repair:
      label: 수정 방법
      help: 마지막 힌트를 봅니다
    next:
      label: 다음 힌트
    whole:
      label: 힌트 전체
    goBack:
      label: 되돌아가기
      help: 힌트가 가리키는 상태로 되돌아갑니다

help:
  modes: 랩에서는 완료한 항목이 바로 표시되고 채점, 힌트, 풀이를 자유롭게 쓸 수 있습니다. 테스트에는 이런 도움이 없고, 한 번만 채점되며, 예상 점수에 반영됩니다. 앱을 종료하면 일시 정지됩니다.
  title: 키보드 단축키
  review: 명령 옆의 숫자는 그 명령으로 얻거나 잃은 점수입니다. ×는 통과하던 항목을 깨뜨린 명령, !는 실수나 실패한 명령입니다.
  atPrompt: 프롬프트에서
  menu: 모든 화면에서 {menuKey} 키를 누르면 사용 가능한 동작의 메뉴가 열립니다. 기능 키는 없어도 됩니다.
  home: 큰 숫자는 100점 만점의 시험 예상 점수입니다. 요일 위의 점 하나는 그날의 성과 하나입니다. ●는 통과한 재테스트, 처음으로 혼자 해결한 주제, 처음 마친 튜토리얼이고, ○는 만회했거나 도움을 받아 처음 해결한 문제입니다. 풀이를 보면 성과가 되지 않습니다. 한 칸은 역량 하나입니다. □(배움)는 튜토리얼을 마쳤거나 도움받아 해결한 역량, ◧(연습함)는 혼자 해결한 역량, ■(입증함)는 최근 테스트에서 만점을 받은 역량이고, ×는 감점됨입니다. ×는 다시 연습할 때까지, 테스트에 두 번 연속 실패했다면 테스트를 해결할 때까지 남습니다. 입문자에게 튜토리얼이 남아 있는 동안에는 칸 대신 학습 과정이 나오고 예상 점수는 나오지 않습니다. 한 줄은 튜토리얼과 그 랩, 그 테스트입니다. "나의 실수"는 최근 두 문제 이상에서 나온 실수와 수행하지 않은 항목입니다. Tab을 누르면 역량과, 만회하거나 재테스트할 문제가 나옵니다. 예상 점수의 근거는 `cka-lab progress`로 볼 수 있습니다.
  steps: >-
    [►1]처럼 번호가 붙은 명령은 자동으로 입력할 수 있습니다. 내용을 확인한 뒤 Enter를 눌러 실행하세요. 다음 명령을 입력하면
    실행하지 않은 명령은 대체됩니다. 프롬프트에서 `cka-lab check`로도 단계를 채점할 수 있습니다.
  baseHost: >-
    터미널은 `kubectl`(별칭 `k`)과 일반적인 셸 도구가 있는 `base` 호스트에서 시작합니다. 노드에 접속하려면 `ssh node01`, root가 되려면 `sudo -i` 명령을 실행하세요.


    `vim`, `nano`, `kubectl edit`, `less` 명령은 컴퓨터에 설치된 프로그램으로 시뮬레이션된 호스트의 파일을 엽니다. 설치된 편집기가 없으면 내장 편집기가 열립니다. vim에서 문제를
    보려면 `:Task` 명령을 실행하세요. Ctrl-Z 키로 편집기를 일시 정지하고 `fg` 명령으로 돌아갈 수 있습니다.
  examTask: >-
    터미널은 쿠버네티스 도구가 없는 `base` 호스트에서 시작합니다. 문제 위에 표시된 `ssh` 명령으로 해당 호스트에 접속하세요. 문제마다 호스트와 클러스터가 다릅니다. 다른 문제로 이동해도 터미널은
    그대로이므로 `exit` 명령 후에 다음 `ssh` 명령을 실행하세요. `vim`, `nano`, `kubectl edit` 명령은 컴퓨터에 설치된 편집기를 사용합니다.
  notes: '메모는 자동으로 저장되고 모든 문제에서 공유되며 시험 보고서에 포함됩니다. 출력하려면 `cka-lab exam notes` 명령을 실행하세요.'
  grading: 각 문제는 시험이 끝난 시점의 상태로 채점됩니다. 채점이 끝나면 결과가 표시됩니다.
  drills: Enter 키를 누르면 선택한 라운드, 그룹 또는 드릴이 시작됩니다. 드릴 행에는 최고 기록과 목표 시간이 표시됩니다.
  drill: |
    명령을 실행할 때마다 채점되며, 목표를 달성하면 바로 다음 목표가 나옵니다. 드릴마다 클러스터는 새로 만들어지지만 명령 기록, 별칭, 변수는 유지됩니다. 프롬프트에 `hint`를 입력하면 힌트를, `?`를 입력하면 풀이를 볼 수 있고 {backKey} 키로 라운드를 종료할 수 있습니다.

    오답을 입력했다면 결과에 그 명령과 올바른 명령이 함께 나옵니다. 더 짧은 명령이 있으면 입력하지 않은 부분을 `^` 기호로 표시하며, Enter 키를 누를 때까지 타이머가 멈춥니다. 포기하거나, 힌트를 보거나, 답을 고치거나, 목표 시간의 두 배를 넘기면 놓친 드릴이 됩니다. 놓친 드릴은 다음 라운드에서 먼저 나옵니다.
  prompt:
    complete: 단어 자동 완성. 두 번 누르면 후보 표시
    history: 명령 기록 탐색
    search: 명령 기록 검색
    line: 줄의 처음 또는 끝으로 이동
    word: 한 단어 뒤 또는 앞으로 이동
    cut: 이전 단어 또는 줄의 처음이나 끝까지 잘라내기, 붙여넣기. 시험에서는 Ctrl-W 키가 브라우저 탭을 닫을 수 있으므로 Alt-Backspace 키로 단어를 잘라내세요
    lastWord: 이전 명령의 마지막 단어 삽입
    undo: 실행 취소
    interrupt: 실행 중인 명령 중단
    suspend: '명령 일시 정지. `bg` 또는 `fg` 명령으로 재개'
    clear: 터미널 지우기
    exit: '셸 종료. 마지막 셸을 종료하면 새 셸이 열립니다'
    scroll: 터미널 스크롤. 마우스 휠도 사용할 수 있습니다
  labCommands: '프롬프트에서 `cka-lab check`, `cka-lab hint`, `cka-lab task`, `cka-lab next` 명령을 실행할 수도 있습니다.'

finalCheck:
  lead: 이미 풀려 있는 문제이며 실수가 하나 있을 수도 있습니다. 답안을 검증하고, 필요하면 고친 뒤 제출하세요.
  duration: '{minutes}분'
  end: '"{title}" 최종 점검을 끝낼까요? 지금 상태로 채점됩니다.'
  outcomes:
    found: 실수를 찾았습니다
    right: 올바른 답안이었습니다
    missed: 실수가 아직 남아 있습니다
    broken: 변경하기 전에는 올바른 답안이었습니다
    replaced: 실수는 고쳤지만 다른 실수를 했습니다
  repaired: '고친 실수: {mistake}'
  recent: '최근 {of}회 중 {right}회 정답'
  how: 확인 방법
  howBefore: 확인 방법 (고치기 전)
  differences:
    also: '모범 풀이에서는 다음도 출력됩니다:'
    instead: '모범 풀이에서는 대신 다음이 출력됩니다:'
    without: '모범 풀이에서는 다음이 출력되지 않습니다:'
  others: '나머지 검증 명령:'

sprint:
  speed: 속도(목표 속도는 100)
  firstRecord: 첫 기록
  newRecord: 신기록, 이전보다 {gain} 향상
  record: 최고 기록 {record}
  seeded: '시드 {seed}: 직접 고른 시드는 기록에서 제외'
  incomplete: 기록을 세우려면 힌트 없이 {of}개를 모두 풀어야 합니다
  skipped: '건너뜀, +{seconds}초'
  hinted: '힌트, +{seconds}초'
  hintCost: 건너뛴 것으로 계산
  alias: 별칭 k를 쓰면 kubectl 명령마다 키 입력이 6회 줄어듭니다.
  abandoned: '드릴 {of}개 중 {played}개 후 종료'
  noSpeed: '{of}개를 끝까지 진행해야 속도가 나옵니다'
  pace: 속도 {speed}
  shortRecord: 기록 {record}
  count: 스프린트 {count}회
  time: '{seconds}초 / 목표 {target}초'
  overview: 스프린트 최고 기록은 {record}입니다(목표 속도는 100).
  inaccurate: 기록을 세우려면 {right}개를 한 번에 맞혀야 합니다

drills:
  final-check: 이미 풀려 있지만 실수가 하나 있을 수도 있는 문제입니다. 시험 막바지처럼 답안을 검증하세요.
  sprint: 서로 다른 그룹의 kubectl 명령 10개로 속도와 정확도를 재고 기록에 도전합니다. 조언은 마지막에 나옵니다.
  mixed: 모든 주제의 짧은 시간제한 문제입니다. 놓친 드릴이 먼저 나오고, 그다음에는 복습할 드릴과 새 드릴이 번갈아 나옵니다.
  missedCount: 놓친 드릴 {count}개
  noMatch: '"{query}" 검색어와 일치하는 드릴이 없습니다.'
  preparing: 드릴을 준비하는 중...
  busy: 명령이 아직 실행 중입니다. Ctrl-C 키로 중단하세요.
  summary: 드릴 {total}개, 완료 {done}개, 복습 {due}개
  matches: 드릴 {total}개 중 {count}개
  progress: '{done}/{total}'
  count: 드릴 {count}개
  mixedDuration: 5분
  lookup: 온라인에서 예제를 찾아 적용합니다. 시험에서는 허용된 사이트 밖의 검색 결과를 열면 안 됩니다. 혼합 라운드에는 나오지 않습니다.
  status:
    new: 신규
    missed: 놓침
    due: 복습
    done: 완료
  groups:
    sprint: 스프린트
    final-check: 최종 점검
    mixed: 혼합 라운드
    missed: 놓친 드릴
    pods: 파드
    deployments: 디플로이먼트
    rollouts: 롤아웃
    services: 서비스
    config: 컨피그맵과 시크릿
    rbac: RBAC
    scheduling: 스케줄링과 노드
    jobs: 잡
    storage: 스토리지
    generate: 생성, 편집, 적용
    editing: YAML 편집
    vim: YAML을 위한 vim
    queries: 조회와 출력
    jsonpath: JSONPath
    explain: kubectl explain
    verify: 조사와 검증
    extensions: CRD와 Kustomize
    machines: 노드 도구
    cluster: 클러스터 유지보수
    helm: Helm
    gateways: 게이트웨이와 인그레스
    context: 컨텍스트, 인증서, 패치
    lookup: kubernetes.io에서 예제 찾기
  placeholder: 명령이나 주제 입력
  target: '{seconds}초'

drill:
  timeLeft: '{time} 남음'
  repeat: '앞에서 건너뛴 드릴입니다.'
  seconds: '{seconds}초'
  paused: 타이머가 멈췄습니다. Enter 키를 누르면 다음 드릴이 시작됩니다.
  time:
    inTarget: '{time}'
    best: '{time}, 개인 최고 기록'
    overTarget: '{time}, 목표 시간 초과'
    tooSlow: '{time}, 너무 느림'
    corrected: '{time}, 오답 후 수정'
    hinted: '{time}, 힌트 사용'
  accuracy: '{of}개 중 {right}개를 한 번에 맞힘'
  recentAccuracy: 최근 드릴 {of}개 중 {right}개를 한 번에 맞혔습니다.
  target: (목표 {seconds}초)
  keystrokes: 키 입력 {count}회
  extraKeystrokes: 키 입력 {count}회, 최소 {fewest}회
  skipped: 건너뛰었습니다.
  practiced: 연습했습니다.
  typeSolution: '계속하려면 풀이를 한 번 입력하세요:'
  makeChange: 계속하려면 편집기에서 다음과 같이 수정하세요. vim에서는 {vimTaskKey} 입력으로 표시하거나 숨깁니다.
  returnsLater: '시간이 남으면 이번 라운드에 다시 나옵니다.'
  returnsNextRound: 이 드릴은 다음 라운드에서 다시 나옵니다.
  notYet: 아직 아닙니다.
  finding: '기댓값: {expected}. 실제 값: {found}.'
  count: '{attempted}개 중 {done}개 완료'
  totals: '{attempted}개 중 {done}개 완료, 목표 시간 내 {inPar}개'
  totalsWithSpeed: '{attempted}개 중 {done}개 완료, 목표 시간 내 {inPar}개, 속도 {speed}'
  previous: '이전 라운드: {totals}'
  trend: '라운드별 목표 시간 내 완료: {bars} (최고: {best})'
  slowest: '가장 느린 드릴: {title}, 목표 시간의 {factor}배'
  intro: 드릴은 목표 시간이 있는 짧은 문제입니다. 명령을 실행할 때마다 채점되며, `k`는 `kubectl`의 줄임말입니다. 막히면 {hintKey}으로 힌트를 보거나 F4로 포기하고 풀이를 볼 수 있습니다. **Enter를 누르면 첫 목표가 나오고 타이머가 시작됩니다.**
  sprintIntro: 드릴은 목표 시간이 있는 짧은 문제입니다. 명령을 실행할 때마다 채점되며, `k`는 `kubectl`의 줄임말입니다. 막히면 {hintKey}으로 힌트를 보거나 F4로 다음 목표로 넘어갈 수 있습니다. 풀이는 마지막에 나옵니다. **Enter를 누르면 첫 목표가 나오고 타이머가 시작됩니다.**
  previousDrill: '이전 드릴: {title}'
  wrong: 틀렸습니다.
  restored: 되돌릴 수 없어 클러스터를 복원했습니다. 다시 해 보세요.
  changeInPlace: '{subject}: 삭제하지 말고 그대로 수정하세요.'
  hintCost: 놓친 드릴로 기록
  noHint: 더 이상 힌트가 없습니다.
  stillMissing: '아직 남은 것: {missing}'

labs:
  total: '{count}개 중 {solved}개 해결'
  totalWithGenerated: '{solved}개 해결(생성형 {generated}개)'
  matches: '랩 {total}개 중 {count}개 일치'
  states:
    new: 새 랩
    open: 진행 중
    tried: 시도함
    solved: 해결
    due: 복습
    passed: 통과
  tries: '{count}회 시도'
  solvedCount: '{count}개 해결'
  levels:
    easy: 쉬움
    exam: 실전
    hard: 어려움
  set: '시간제한이 있는 새 문제 5개: {topic}'
  aboutGenerated: 처음 보는 목표와 시작 상태로 문제가 매번 새로 생성됩니다. 난이도는 세 가지이며, 테스트로 풀 수도 있습니다.
  placeholder: '주제 입력(예: 파드, pvc)'
  all: 전체
  none: 사용할 수 있는 랩이 없습니다.
  noMatch: '"{query}"에 해당하는 랩이 없습니다. Esc를 눌러 필터를 지우세요.'
  noMatchForFilters: 필터에 해당하는 랩이 없습니다. Esc를 눌러 필터를 지우세요.
  fastest: 최고 기록 {time}
  kinds:
    generated: 매번 새 문제
    test: 테스트
  incident: 고장 난 클러스터 복구
  level1: 시험보다 간단한 문제
  level2: 시험과 같은 수준의 문제
  level3: 시험보다 어려운 문제
  test: 도움 없이 푸는 새 문제
  reserved: '{count}개는 모의고사용으로 예약됨'

dashboard:
  node: '{name} 노드: {status}, 생성 후 {age}'
  pod: '{name} 파드({namespace} 네임스페이스): {facts}'
  ready: '{ready} 준비됨'
  restarts: '재시작 {restarts}'
  age: '생성 후 {age}'
  title: 노드와 파드
  requested: '요청량:'
  pods:
    other: '파드 {count}개'
  well: '노드 {nodes}개와 파드 {pods}개가 모두 정상입니다.'
  wrong: '비정상: 노드 {allNodes}개 중 {nodes}개, 파드 {allPods}개 중 {pods}개.'
  missing: '누락: {what}.'
  homeless: 노드에 할당되지 않은 파드
  trouble: '마지막으로 확인된 상태입니다({trouble}).'
  details: 세부 정보

tutorial:
  scrollUp: 출력 전체는 위로 스크롤해 보세요.
  type: '`$` 뒤의 명령을 터미널에 입력하고 Enter를 누르세요:'
  wait: '이 단계는 저절로 완료됩니다. {menuKey} k를 누르면 기다리지 않고 넘어갑니다.'
  already: '이미 완료된 단계입니다. Enter를 눌러 계속하세요.'
  notYet: '아직 완료되지 않은 단계입니다. 건너뛰려면 {menuKey} k를 누르세요.'
  impossible: '튜토리얼에는 node01 노드와 node02 노드가 있는 클러스터가 필요합니다. `cka-lab cluster new` 명령으로 생성하세요.'
  missing: '아직 완료되지 않았습니다. 필요한 상태: {what}.'
  differs: '설정이 다른 오브젝트가 이미 있습니다. 삭제한 뒤 다시 생성하세요.'
  away: 현재 {host} 호스트에 접속해 있습니다. 먼저 `exit` 명령을 실행하세요.
  confirmRestart: 샌드박스 클러스터를 삭제하고 다시 시작할까요?
  repairs: '튜토리얼에서 변경한 내용이 아직 클러스터에 영향을 줍니다. 되돌리려면 샌드박스 터미널에서 다음 명령을 실행하세요.'
  connect: '이 단계는 {host} 호스트에서 실행합니다. 먼저 `ssh {host}` 명령을 실행하세요.'
  wrongNamespace: 아직 완료되지 않았습니다. 명령이 `{used}` 네임스페이스를 사용했습니다. `-n {wanted}` 옵션을 지정하세요.
  unexpectedOutput: 아직 완료되지 않았습니다. 출력이 이 단계에서 기대한 것과 다릅니다. 힌트({hintKey})를 보세요.
  challenge: '명령을 직접 작성하세요. 힌트를 보려면 {hintKey} 키를 누르세요.'
  task: 도움 없이 직접 풀어 보세요.
  testingOut:
    task: 도움 없이 풀면 튜토리얼을 마칩니다.
    notYet: 아직 도전 과제를 완료하지 않았습니다.
    unexpectedOutput: 아직 완료되지 않았습니다. 출력이 도전 과제에서 기대한 것과 다릅니다.
    stalled: 기다려도 해결되지 않습니다. 작업을 확인하거나 단계를 다시 시작({menuKey} r)하세요.
    failed: 명령이 실패했습니다. 오류 메시지를 읽어 보세요.
    broken: '{name} 파드가 시작되지 않습니다. 원인을 찾거나 단계를 다시 시작({menuKey} r)하세요.'
  confirmLoss: '튜토리얼이 샌드박스에서 직접 만든 다음 항목을 삭제하거나 변경해야 합니다: {names}. 계속할까요?'
  confirmLosses: '튜토리얼이 샌드박스에서 직접 만든 다음 항목을 삭제하거나 변경해야 합니다: {names} 외 {count}개. 계속할까요?'
  keepAndFinish: 유지하고 마치기
  confirmRestartOwn: 새 클러스터에서 다시 시작할까요? 샌드박스는 유지됩니다.
  derivedHint:
    demonstration: '{commands} 명령을 표시된 인수와 함께 입력하세요. Tab 키로 이름을 자동 완성하고, ↑ 키로 이전 명령을 불러와 고칠 수 있습니다.'
    challenge: '{commands} 명령으로 풀 수 있습니다. 사용법을 보려면 `--help`를 붙이세요.'
    edit: '`+` 줄은 추가하고 `-` 줄은 삭제하세요. vim에서는 Esc와 `u`로 변경을 취소하고, `:wq`로 저장하고 종료합니다.'
    wait: 명령은 필요 없습니다. 시간이 지나면 완료되며, 대기 시간을 건너뛸 수도 있습니다.
  notRestored: 샌드박스 클러스터의 다른 변경 때문에 완전히 복원하지 못했습니다. `cka-lab why`로 찾거나 새 클러스터에서 튜토리얼을 다시 시작하세요.
  list:
    intro: 튜토리얼은 한 번에 한 주제씩 다룹니다. 쿠버네티스가 처음이라면 순서대로 진행하세요.
    note: '{total}개 중 {count}개 완료'
    minutes: '{count}분'
    new: 시작 전
    started: '{n}/{of}단계'
    finished: 완료
    skipped: 건너뜀
  finished:
    cleaned: 이 튜토리얼의 오브젝트를 샌드박스 클러스터에서 삭제했습니다.
  waiting: '기다리는 중: {what}.'
  stalled: 기다려도 해결되지 않습니다. 힌트({hintKey})를 보거나 단계를 다시 시작({menuKey} r)하세요.
  failed: 명령이 실패했습니다. 오류 메시지를 읽거나 힌트({hintKey})를 보세요.
  otherPrograms: 기타
  broken: '{name} 파드가 시작되지 않습니다. 힌트({hintKey})를 보거나 단계를 다시 시작({menuKey} r)하세요.'
  confirmRestore: '이 단계를 복원할까요? 튜토리얼의 오브젝트와 파일에서 수정한 내용은 사라집니다. 다른 작업은 유지됩니다.'
  confirmSkip: '이 단계를 건너뛸까요? 단계는 자동으로 완료됩니다.'
  wholeTutorial: 튜토리얼 전체
  thisStep: 이 단계
  skipping: '대기 시간을 건너뛰는 중...'
  finishing: '튜토리얼을 마치는 중...'
  typo: '`{wanted}` 자리에 입력한 값이 `{typed}`입니다.'
# 시험 화면
exam:
  task:
    heading: '문제 {n}/{of}, {weight}%'
    flagged: '검토 표시'
    done: '완료'
    open: '진행 중'
    flag: '표시'
    hostWarning: '올바른 호스트에 접속하세요. 그렇지 않으면 이 문제는 0점이 될 수 있습니다.'
    onBase: '이 문제는 base 호스트에서 푸세요.'
    eachHost: 'base에서 각 호스트에 접속하세요: {commands}'
    otherNodes: '{commands} (여기에서 다른 노드에 이름으로 접속할 수 있습니다)'
  columns:
    weight: '배점'
    host: '호스트'
    time: '시간'
    status: '상태'
    task: '문제'
  title:
    notes: 시험 메모(자동 저장)
    grading: 채점
  confirm:
    start: '{minutes}분 시험을 시작할까요? 일시 정지할 수 없습니다.'
    practice: '{minutes}분 시험을 시작할까요?'
    discard: '"{title}" 랩을 중단하고 {minutes}분 시험을 시작할까요?'
    finish: 시험을 제출하고 결과를 볼까요?
    cancel: 결과를 남기지 않고 시험을 취소할까요? 열지 않은 문제는 새 문제로 남습니다.
    untouched: '시도한 문제가 없습니다. 결과를 남기지 않고 시험을 취소할까요?'
    lowersEstimate: 제출하면 예상 점수가 내려갈 수 있습니다.
    discardExam: '시험 취소'
    finishAnyway: '그대로 제출'
    flagged: '검토 표시가 남은 문제: {tasks}.'
    finishEarly: '시험을 제출할까요? 완료 표시가 없는 문제가 {count}개입니다.'
  stop:
    command: '터미널 {tab}의 "{command}"'
    elsewhere: '다른 창의 "{command}"'
    connect: 클러스터는 한 번에 하나만 실행할 수 있습니다. {n}번 문제의 클러스터에 연결할까요?
    pause: 시험을 일시 정지할까요?
    effect: '{commands} 명령이 중지됩니다. 저장하지 않은 편집 내용은 사라집니다.'
    'yes': 예, 중지
    'no': 아니요
    stopped: '"{command}" 명령이 중지되었습니다.'
    atEnd: 시험이 끝나 {commands} 명령이 중지되었습니다.
  clock:
    left: '{time} 남음'
    paused: '{left}, 일시 정지됨'
    warning: '{count}분 남았습니다'
    over: 시간 종료
  intro: 문제마다 클러스터가 따로 있습니다. 시험을 마치면 채점되며, 합격선은 66점입니다.
  closedDocs: 실제 시험의 문서에 없는 절은 앱의 문서에서도 닫힙니다.
  version: 쿠버네티스 v{version} (설정에서 변경).
  caveats:
    topic: 직접 고른 주제의 문제는 역량을 입증할 수 있지만 예상 점수에는 반영되지 않습니다.
    hard: 합격해야만 반영되며, 예상 점수를 낮추지 않습니다.
    seen: 대부분 이미 본 문제이므로 최근 시험으로 치지 않고, 새 문제만 예상 점수에 반영됩니다.
    practice: 일시 정지할 수 있는 시험은 최근 시험으로 치지 않습니다.
  tooMuchWork: 다 풀기에는 시간이 부족하니 건너뛸 문제를 고르세요.
  browser:
    advice: 실제 시험처럼 각 문제의 링크에서 시작해 kubernetes.io에서 자료를 찾으세요.
    question: 앱의 문서는 더 빨리 찾을 수 있어 점수가 높아질 수 있습니다. 오프라인 등의 이유로 그래도 열까요?
    inVim: 오프라인이라면 vim을 종료하고 F8 키를 눌러 이 시험에서 앱의 문서를 여세요.
    'yes': 문서 열기
    copy: 링크 복사
  list:
    custom: 맞춤 시험
    test: 테스트
    unseen: 새 시험
    best: 최고 {best}점
    about:
      custom: 영역, 역량, 풀지 못한 랩을 고르고 제한 시간을 정합니다.
      test: 테스트가 가장 필요한 역량의 새 문제 하나입니다. 예상 점수에 반영됩니다.
      placement: 여러 영역의 짧은 문제로 어디서부터 시작할지 알아봅니다.
      generated: 문제는 매번 새로 만들어집니다.
      hard: '새로 만든 어려운 문제 {tasks}개입니다. 다 풀기에는 시간이 부족하니 건너뛸 문제를 고르세요. 합격해야만 반영됩니다.'
      fixed: 문제 {tasks}개.
      unseen: '예약된 문제 {tasks}개입니다. 이 시험을 마치면 랩이 됩니다. 마지막에 치르세요.'
      replaced: 문제 {tasks}개. 사용할 수 없는 랩 {count}개는 같은 영역의 랩으로 대체됩니다.
      report: 이 시험의 보고서를 엽니다.
  custom:
    size: 문제 {count}개, {minutes}분.
    shortened: 문제 {count}개, {minutes}분. 선택한 조건에 맞는 문제가 더 없습니다.
    noFailedLabs: 이 조건으로 다시 풀 랩이 없습니다.
    noLabs: 이 주제에는 제한 시간 안에 풀 수 있는 문제가 없습니다.
  customIntro: 시험 주제를 선택하세요. 선택하지 않으면 모든 주제가 포함됩니다. 제한 시간은 실제 시험의 속도에 맞춰집니다.
  practiceMode: 일시 정지 허용
  failedOnly: 지난번에 완전히 풀지 못한 랩만
  preparing: 문제를 준비하는 중...
  grading: '문제 {n}/{of} 채점 중...'
  firstTask: 첫 번째 문제입니다.
  lastTask: 마지막 문제입니다.
  pausing: 일시 정지하는 중...
  resuming: 재개하는 중...
  canceled: 시험을 취소했습니다.
  cannotCancel: 이미 시도한 문제가 있어 제출만 할 수 있습니다({menuKey} x).
  cannotPause: 이 시험은 일시 정지할 수 없습니다.
  finishedElsewhere: 다른 창에서 시험이 제출되었습니다.
  continuedElsewhere: 다른 창에서 시험이 진행되었습니다.
  reportSaved: '보고서를 {path} 파일에 저장했습니다.'
  reportNotSaved: '보고서를 저장할 수 없습니다: {reason}'
  label: 시험
  summary: '{count}개 중 {done}개 완료, {flagged}개 표시'

parts:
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
    authorization: 인증 ✓  인가 ×
    admission: 인증 ✓  인가 ✓  어드미션 ×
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
    completed: "{kind} {name}: {wanted}개 중 {count}개 완료"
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
      {name} 노드의 kubelet이 50초 동안 리스를 갱신하지 않아 노드 컨트롤러가 Ready 컨디션을 Unknown으로 설정합니다. 기존 파드는 실행 중일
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
      이 노드에서 파드를 시작하거나 중지할 수 없지만 기존 컨테이너는 계속 실행됩니다. 50초 후 노드가 NotReady 상태가 되고, 다시 5분 후 파드가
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
    none: '이 탭은 열려 있는 동안 파드 사이의 트래픽을 보여 주며, 아직은 트래픽이 없습니다. 직접 보낸 마지막 요청의 경로를 보려면 5를 누르세요.'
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
  title: 고장 난 클러스터 복구
  intro: 정상 클러스터가 매번 새로운 방식으로 고장 납니다. 문제에는 증상만 나오며, 다른 피해 없이 정상으로 되돌리면 어떤 방법이든 만점입니다.
  level1: 장애 하나
  level2: 서로 다른 계층의 장애 둘
  level3: 숨은 장애를 포함한 셋 이상의 장애와 무관한 단서
gains:
  title: 오늘의 성과
  legend:
    alone: 혼자 낸 성과
    withHelp: 도움받음
  from:
    new: 처음
    helped: 도움받음
  to:
    tutorial: 완료
    retest: '{weekday}요일 재테스트'
    repair: 만회함
    solvedWithHelp: 도움받아 해결

estimate:
  title: 예상 점수 ({low}~{high})
  score: 예상 점수 {score}
  range: ({low}~{high}), 합격 {pass}
  trend: 날짜별 예상 점수
  pass: '합격 {pass}'
  today: 오늘
  afterTutorials: 모두 마치면 예상 점수가 나옵니다.
  testCount: 예상 점수까지 테스트 {count}/{total}개
  needsDomain: '예상 점수를 내려면 {domain} 테스트를 치르세요.'
  needsExamLevel: 시험 예상 점수를 내려면 테스트를 더 치르세요.
  verdicts:
    not-ready: 아직 준비 부족
    close: 합격선에 가까움
    on-track: 순조로움
    unconfirmed: 시간제한 시험 필요
    withdrawn: 이의 제기에 따라 다름
    ready: 합격 유력
  next:
    withdrawn: '철회한 결과를 포함하면 {pass}점 미만일 수 있습니다.'
    exam-minutes: '{key} 키를 눌러 치르세요.'
    exam-score: '{key} 키를 눌러 치르고 {pass}점을 받으세요.'
    domains: 합격권에 들려면 영역마다 테스트를 치르세요.
    exam-level-tasks: 합격권에 들려면 테스트를 더 치르세요.
    none: 실제 시험 결과로 보정한 값은 아닙니다.

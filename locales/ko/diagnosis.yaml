# The diagnosis of a failed task: where the mistake is, what differs, which command caused it, and the repair.
label:
  mistake: '실수:'
  irreversible: '실수:'
  probable: '추정되는 실수:'
  unfinished: '남은 작업:'
  hidden: '원인:'
  repair: '수정 방법:'
others: 실수가 {count}개 더 있습니다.
subject:
  same: 이 {kind}
  sameFile: '같은 파일'
  object: '{kind} {name}'
  namespaced: '{namespace} 네임스페이스의 {kind} {name}'
  volume: PVC {name}의 PersistentVolume
  field: '{subject}의 {field}'
  ownFile: '{name}'
  file: '{host}의 {name}'
  unit: '{host}의 {name}'
  package: '{host}의 {name}'
  kernel: '{host} 커널의 {name}'
  requirement: '"{title}" 요구 사항'
next: '다음 요구 사항: "{title}".'
missing: '{subject}이(가) 없습니다.'
extra: '{subject}이(가) 있지만, 있어서는 안 됩니다.'
remains: '{subject}이(가) 아직 있습니다.'
deleted: '{subject}이(가) 삭제되었지만, 과제에 필요합니다.'
lostVolume: '회수 정책이 아직 `Delete`였기 때문에 {subject}이(가) 데이터와 함께 삭제되었습니다.'
lostHistory: '{subject}이(가) `--keep-history` 없이 제거되었지만, 과제에는 그 이력이 필요합니다.'
permanent: '이 작업은 되돌릴 수 없습니다.'
untolerated: '{subject}에 {node} 노드의 {taint} 테인트에 대한 톨러레이션이 없습니다.'
otherRevision: '{subject}이(가) 과제에 필요한 리비전이 아닌 다른 리비전으로 롤백되었습니다.'
staleJob: 'Job은 생성 당시 CronJob의 템플릿을 유지하므로 {subject}을(를) 다시 생성해야 합니다.'
bootstrap:
  separate: '`kubeadm join` 대신 `kubeadm init`을 실행하여 {host}에 별도의 클러스터가 만들어졌습니다.'
  flag: '{host}의 클러스터가 과제에 필요한 {flag} 값 없이 초기화되었습니다.'
  worker: '`kubeadm join`을 `--control-plane` 없이 실행하여 {host}이(가) 워커 노드로 조인되었습니다.'
unset: '{subject} 값이 설정되어 있지 않습니다.'
field:
  changed: '{subject}의 {field} 값이 {old}에서 {value}(으)로 바뀌었지만, 그대로 두어야 합니다.'
  removed: '{subject}의 {field} 필드가 삭제되었지만, 그대로 두어야 합니다.'
  missing: '{subject}에 {field} 필드가 없습니다.'
  lacksEntry: '{subject}의 {field}에 항목이 하나 빠져 있습니다.'
  lacksStated: '{subject}의 {field}에 {value} 항목이 빠져 있습니다.'
  incomplete: '{subject}의 {field} 값은 {value}이며, 빠진 항목이 있습니다.'
  wrong: '{subject}의 {field} 값은 {value}이지만, 과제에는 다른 값이 필요합니다.'
  unchanged: '{subject}의 {field} 값이 아직 {value}입니다.'
  extra: '{subject}의 {field} 값은 {value}이며, 여기에 있어서는 안 됩니다.'
  remains: '{subject}에 {field} 필드가 아직 있으며, 값은 {value}입니다.'
  unwanted: '{subject}의 {field} 필드를 제거해야 합니다.'
  mismatch: '{other}은(는) {name}을(를) 참조하지만, {place} 값은 {value}입니다.'
  defaulted: '{subject}을(를) {field} 없이 생성하여 기본값 {value}이(가) 적용되었습니다.'
  unit: '{subject}의 {field} 값은 {value}이며, 단위가 잘못되었습니다.'
  order: '{subject}의 {field} 항목 순서가 잘못되었습니다.'
  extraEntries: '{subject}의 {field}에 있는 {value} 항목은 여기에 있어서는 안 됩니다.'
  wrongEntry: '{subject}의 {field}에 {value} 항목이 있지만, 과제에는 다른 항목이 필요합니다.'
  extraEntry: '{subject}의 {field}에 있는 {value} 항목은 여기에 있어서는 안 됩니다.'
  command: '{subject}의 {name} 컨테이너는 {value} 명령을 실행하며, 과제에 필요한 동작과 다릅니다.'
  split: '{subject}의 {field}에서 [{first}], [{second}] 항목이 나뉘어 있지만, 하나의 항목이어야 합니다. 대시마다 새 항목이 시작됩니다.'
  ineffective: '{subject}의 {field} 값은 {value}이며, 요구 사항을 충족하지 않습니다.'
lines:
  removed: '{place}에서 {line} 줄이 삭제되었지만, 그대로 두어야 합니다.'
  missing: '{place}에 빠진 줄이 있습니다.'
  missingKey: '{place}에 {key} 줄이 빠져 있습니다.'
  wrong: '{place}의 {line} 줄은 과제에 필요한 내용과 다릅니다.'
  extra: '{place}의 {line} 줄은 그 위치에 있어서는 안 됩니다.'
  indentation: '{place}의 {line} 줄은 들여쓰기가 잘못되었습니다.'
  unchanged: '{place}에 {line} 줄이 아직 있습니다.'
answer:
  empty: '{subject} 파일이 비어 있습니다.'
  wrong: '{subject} 파일의 내용은 {line}이며, 과제가 요구하는 답이 아닙니다.'
  otherPem: '{subject}에 과제가 요구하는 것과 다른 인증서나 키가 들어 있습니다.'
  stderr: '`2>&1`이 없으면 파이프나 `>`는 표준 오류를 전달하지 않습니다.'
  column: '행은 맞지만, 이 값은 {column} 열의 값입니다.'
  allWrong: '{subject} 파일의 줄은 과제가 요구하는 답이 아닙니다. 예: {line}.'
  extra: '{subject} 파일에 불필요한 줄이 {count}개 있습니다. 예: {line}.'
  missing: '{subject} 파일에 {count}개의 줄이 빠져 있습니다.'
  repeated: '{subject} 파일에 중복된 줄이 있습니다.'
  order: '{subject} 파일의 줄 순서가 잘못되었습니다.'
  spacing: '{subject} 파일의 내용은 맞지만, 공백이나 줄 바꿈이 다릅니다.'
file:
  content: '{subject} 파일의 내용이 과제에 필요한 것과 다릅니다.'
  unchanged: '{subject} 파일의 내용이 아직 그대로입니다.'
  owner: '{subject} 파일의 소유자는 {owner}이지만, 과제에는 다른 소유자가 필요합니다.'
  permissions: '{subject} 파일의 모드는 {mode}, 소유자는 {owner}이며, 과제에 필요한 것과 다릅니다.'
package:
  missing: '{subject} 패키지가 설치되어 있지 않습니다.'
  version: '{subject} 패키지의 버전은 {version}이지만, 과제에는 다른 버전이 필요합니다.'
  held: '{subject} 패키지가 hold 상태입니다.'
  notHeld: '{subject} 패키지가 hold 상태가 아닙니다.'
restart:
  unit: '설정을 변경한 뒤 {subject} 서비스를 재시작하지 않아 이전 설정을 계속 사용합니다.'
  pods: '{subject}을(를) 재시작하지 않아 컨테이너가 이전 설정을 계속 사용합니다.'
  oldPods: '{subject}의 Pod가 다시 생성되지 않았습니다.'
stopped: '{subject} 서비스가 실행 중이 아닙니다.'
running: '{subject} 서비스가 아직 실행 중입니다.'
setting: '{subject} 값은 {value}이며, 과제에 필요한 것과 다릅니다.'
revision: '{subject}의 리비전은 {revision}이며, 이력이 과제에 필요한 것과 다릅니다.'
toolFile: '{tool} 명령이 {subject} 파일을 갱신해야 하지만, 아직 갱신되지 않았습니다.'
missingTool: '{tool} 명령을 더 실행해야 합니다.'
missingStep: 아직 필요한 단계가 있습니다.
lastFailed: '마지막으로 변경을 시도한 {command}이(가) 실패했습니다.'
failedStep: '과제에 필요한 {command}이(가) 실패했습니다.'
violated: '{command} 이후로 "{title}" 검사가 실패합니다.'
irreversible: '{command} 이후로 "{title}" 검사가 실패합니다. 이 작업은 되돌릴 수 없습니다.'
command:
  typed: '{number}번 명령({line})'
  save: '{file} 파일 편집'
  earlier: 이전 명령
origin:
  wrote: 원인은 {command}입니다.
  refused: '{command}에서 오류가 발생해 변경되지 않았습니다.'
  dryRun: '{command}의 `--dry-run` 때문에 변경되지 않았습니다.'
  createdElsewhere: '{command}에서 대신 {actual}을(를) 생성했습니다.'
  misplaced: '{command}에서 대신 {actual}에 넣었습니다.'
  onlyInFile: 변경 내용이 {file} 파일에만 있고, 아직 적용되지 않았습니다.
  notRestarted: 설정은 {command}에서 변경되었습니다.
repair:
  solution: '풀이에서는 다음과 같이 합니다:'
  immutable: 이 필드는 변경할 수 없으므로 오브젝트를 다시 생성하세요.
  deletePods: '{subject}의 Pod를 삭제하여 다시 생성되게 하세요.'
  restart: '{name}은(는) 시작할 때만 이 파일을 읽으므로, 재시작한 뒤 준비될 때까지 기다리세요.'
  move: 올바른 위치는 {place}입니다.
  wait: 약 {seconds}초 동안 기다리세요.
  rescale: 이전 Pod 때문에 새 Pod가 들어갈 자리가 없으므로, 0으로 스케일하고 Pod가 사라진 뒤 다시 스케일하세요.
  unproven: 그래도 과제가 실패하면 {number}번 명령 이전의 상태에서 계속하세요.
  retry: 그 명령 이전의 상태에서 계속하세요.
hint:
  where: 살펴볼 곳
  what: 다른 점
  repair: 수정 방법
  look: '{place} 부분을 살펴보세요.'
  find: 직접 명령을 실행하여 무엇이 잘못되었는지 찾아보세요.
  failing: 아직 실패하는 부분이 있습니다.
  findCause: 직접 명령을 실행하여 이유를 찾아보세요.
  found: '찾았습니다:'
  compare: 이 줄을 과제와 비교해 보세요.
  noRepair: 간단한 수정 방법을 찾지 못했습니다. `cka-lab reset`으로 다시 시작하거나 풀이와 비교해 보세요.

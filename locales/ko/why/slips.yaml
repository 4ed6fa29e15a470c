command: 명령
inFile: '{file}'
atLine: '{file}, {line}번째 줄'
program: '{word} 프로그램은 없습니다. 올바른 이름은 kubectl입니다.'
subcommand: '`{command}`에는 {word} 명령이 없습니다. 가장 비슷한 명령은 {meant}입니다.'
noSubcommand: '`{command}` 명령은 이름 앞에 다음 중 하나가 필요합니다: {names}.'
createPod: '`kubectl create`에는 파드를 생성하는 명령이 없습니다. 파드는 `kubectl run`으로 생성합니다.'
needsManifest: '`kubectl create`에는 {kind}을(를) 생성하는 명령이 없습니다. 매니페스트를 작성한 뒤 그 파일로 `kubectl apply -f`를 실행하세요.'
separator: '`kubectl exec`에서는 컨테이너에서 실행할 명령 앞에 `--`를 쓰고, 그 양쪽을 띄어야 합니다.'
bracket: 닫는 괄호가 빠졌습니다. `{`에는 `}`가, `[`에는 `]`가 필요합니다.
dashes: --{name} 플래그에는 대시가 두 개 필요합니다.
flag: 이 명령에는 {word} 플래그가 없습니다. 가장 비슷한 플래그는 {meant}입니다.
required: 이 명령은 {word} 값을 인자가 아니라 --{word} 플래그로 받습니다.
fileFlag: 파일 이름 앞에는 -f 플래그가 필요합니다.
file: '{word} 파일은 없고, {meant} 파일이 있습니다.'
noType: '{word}은(는) 오브젝트의 이름입니다. 이름 앞에 타입을 써야 합니다.'
type: API 서버에 {word} 리소스 타입이 없습니다. 가장 비슷한 타입은 {meant}입니다.
field: 이 경로에는 {word} 필드가 없습니다. 가장 비슷한 필드는 {meant}입니다.
container: '`kubectl set image`는 CONTAINER=IMAGE 형식을 받습니다. 이 오브젝트의 컨테이너: {names}.'
slash: 이 명령은 타입 없는 파드 이름이나 TYPE/NAME 형식을 받습니다. {word}을(를) 이름으로 해석했습니다.
bareName: 이 명령은 타입 없이 이름만 받습니다. {word}을(를) 이름으로 해석했습니다.
onlyName: 이 명령은 타입 없이 이름만 받습니다. {word}을(를) 빼세요.
notPod: '{word}은(는) {type}의 이름입니다. 이 명령은 타입이 없는 이름을 파드 이름으로 해석합니다.'
joinType: '이 명령은 타입과 이름을 한 단어로 받습니다: TYPE/NAME.'
splitType: 이 명령은 타입과 이름을 슬래시 없이 두 단어로 받습니다.
twoTypes: 명령에 타입이 두 번 있습니다. {word}을(를) 빼세요.
format: '{word} 출력 형식은 없습니다. 가장 비슷한 형식은 {meant}입니다.'
pair: 명령줄에서는 키와 값을 공백 없이 `=`로 연결합니다.
edit: kubectl이 편집 내용을 거부하고 사본을 {file}에 저장했습니다. 오브젝트를 다시 편집하거나, 사본을 고친 뒤 `kubectl replace -f`에 전달하세요.
emptyVariable: 변수 {name}의 값이 비어 있어서 요청이 `{url}` 주소로 전송됩니다.
renamed: '`kubectl edit`으로는 오브젝트의 apiVersion, kind, 이름을 바꿀 수 없습니다. 새 오브젝트를 생성하세요.'
rejected: '{file} 매니페스트가 유효하지 않습니다.'
message: '{file} 파일에는 매니페스트가 아니라 `{line}` 메시지가 들어 있습니다. kubectl은 `--dry-run=client -o yaml`이 있어야 매니페스트를 출력하며, 이 플래그는 `--` 앞에 와야 합니다.'
tab: 이 줄은 탭으로 들여쓰여 있는데, YAML은 탭을 허용하지 않습니다. 탭을 모두 공백으로 바꾸세요.
syntax: '{line}번째 줄이나 그 앞에 YAML 오류가 있습니다: {message}. 같은 수준의 키는 같은 열에서 시작해야 하고, 콜론 뒤에는 공백이 필요합니다.'
misspelled: '{kind}에는 {field} 필드가 없습니다. {name} 대신 {meant}을(를) 쓰세요.'
elsewhere: '이름이 맞다면 다음 위치로 옮기세요: {homes}.'
unknownField: '{kind}에는 {field} 필드가 없습니다. 이 수준의 필드는 `kubectl explain {path}` 명령으로 확인하세요.'
noKind: API 서버가 이 apiVersion과 kind의 조합을 제공하지 않습니다. 둘 다 대소문자를 구분합니다.
needs:
  object: '{field} 필드는 한 줄에 `key: value`를 하나씩 쓰는 맵이어야 합니다.'
  array: '{field} 필드는 각 항목이 대시와 공백으로 시작하는 리스트여야 합니다.'
  string: '{field} 필드는 문자열이어야 합니다. 숫자, true, false는 따옴표로 감싸야 문자열이 됩니다.'
  number: '{field} 필드는 따옴표와 단위가 없는 숫자여야 합니다.'
  bool: '{field} 필드는 따옴표 없는 true 또는 false여야 합니다.'
  quantity: '{field} 필드는 수량이어야 합니다. 바이트는 500Mi나 1Gi, CPU는 250m이나 2처럼 쓰며, 단위는 대소문자를 구분합니다.'
header: '이렇게 쓰세요: `{line}`'
colon: '키 뒤에는 콜론이, 값 앞에는 공백이 필요합니다. 이렇게 쓰세요: `{line}`'
dashSpace: '리스트 항목의 대시 뒤에는 공백이 필요합니다. 이렇게 쓰세요: `{line}`'
addDash: '여기에는 리스트가 필요합니다. 이렇게 쓰세요: `{line}`'
removeDash: 이 줄은 리스트 항목의 시작이 아닙니다. 대시를 공백으로 바꾸세요.
extraDash: 이 대시는 새 목록 항목을 시작하지만, 이 줄은 바로 위 항목에 속합니다. 대시를 공백으로 바꾸세요.
quote: '값에 따옴표가 필요합니다. 이렇게 쓰세요: `{line}`'
unquote: '값에 따옴표가 없어야 합니다. 이렇게 쓰세요: `{line}`'
closeQuote: '닫는 따옴표가 없습니다. 이렇게 쓰세요: `{line}`'
shift: 이 줄의 들여쓰기는 {from}칸입니다. {to}칸으로 바꾸면 {field} 필드가 되어 매니페스트가 유효해집니다.
shiftBlock: '{count}줄짜리 이 블록의 들여쓰기는 {from}칸입니다. {to}칸으로 옮기면 {field} 필드가 되어 매니페스트가 유효해집니다.'
replaced: '`{usage}`은(는) 이전 버전에만 있습니다. 대신 `{replacement}`을(를) 사용하세요.'
removed: '`{usage}`은(는) 이전 버전에만 있습니다. `{part}` 부분을 생략하세요.'
otherVersion: '{kind}의 {field} 필드는 {version}에는 있지만 {used}에는 없습니다.'
needsRoot: 이 명령에는 root 권한이 필요합니다. sudo로 실행하면 성공합니다.
releaseNamespace: '{name} 릴리스는 {namespace} 네임스페이스에 있으며, Helm은 한 네임스페이스에서만 찾습니다.'
staleVersion: '{file} 파일을 저장한 뒤 {name}이(가) 변경되어 파일의 resourceVersion이 오래되었습니다. 그 줄을 지우면 명령이 성공하지만, 이후의 변경을 덮어쓸 수 있습니다.'
kustomize: kustomization은 매니페스트가 아닙니다. 이 파일이 있는 디렉터리를 -k로 전달하세요.
kustomizationField: kustomization의 이 수준에는 {name} 필드가 없습니다. 철자와 들여쓰기를 확인하세요.
patchPath: 'patches의 항목은 파일 이름이 아니라 맵입니다. `- path: {file}`(으)로 쓰세요.'
patchTarget: 패치는 {file}의 오브젝트에 적용됩니다.
patchObject: 패치는 {object}에 적용됩니다.
patchContainer: '패치에 적힌 {name} 컨테이너가 {object}에 없습니다. 컨테이너는 이름으로 병합되므로 이미지가 없는 컨테이너가 추가됩니다. 다음 이름 중 하나를 사용하세요: {names}.'
patchMissingPath: 패치의 경로 {path}에는 {missing}이(가) 필요하지만 {object}에는 없습니다. `add` 연산은 경로의 마지막 부분만 만들고, `replace`와 `remove`에는 전체 경로가 있어야 합니다.
patchNoTarget: 패치가 {target} 오브젝트를 지정하는데 일치하는 리소스가 없습니다.
patchSelector: '패치의 target({target})과 일치하는 리소스가 없어서 패치가 아무것도 바꾸지 않습니다.'
patchResources: '패치가 적용되는 시점에 kustomization에 있는 리소스: {resources}.'
patchResourcesWithoutResources: kustomization에 리소스가 없습니다.
patchAffix: 패치는 같은 kustomization의 namePrefix와 nameSuffix보다 먼저 적용되므로, 이를 붙이지 않은 이름을 사용하세요.
patchMergeKey: '이 목록의 항목은 {key} 필드로 병합되므로 패치의 {item} 항목에도 이 필드가 필요합니다. 대상에 있는 값: {values}.'
patchMergeKeyWithoutValues: 이 목록의 항목은 {key} 필드로 병합되므로 패치의 {item} 항목에도 이 필드가 필요합니다.
patchLevel: '{kind}에는 {field} 필드가 없어서 패치로 설정할 수 없습니다. 다음 위치로 옮기세요: {homes}.'
patchType:
  json: 이 패치는 연산의 목록이므로 --type=json이 필요합니다.
  notJson: --type=json의 패치는 연산의 목록이어야 하지만 이 패치는 오브젝트의 일부입니다.
  merge: 커스텀 리소스는 기본 패치 유형인 전략적 병합을 지원하지 않습니다. --type=merge를 사용하세요. 이때 패치의 목록은 전체 목록을 대체합니다.
  strategic: --type=merge에서는 패치의 목록이 전체 목록을 대체합니다. 기본 유형은 컨테이너 이름 같은 키로 항목을 병합합니다.
onControlPlane: '{host}에는 {path} 파일이 없지만 컨트롤 플레인 노드 {node}에는 있습니다.'
wrongHost: 명령이 컨트롤 플레인 노드가 아닌 {host}에서 실행되었습니다. 기본 호스트에서 `ssh {node}`(으)로 로그인한 뒤 실행하세요.
onTaskHost: '{host}에는 {path} 파일이 없지만 {node}에는 있습니다.'
notTaskHost: 명령이 {host}에서 실행되었지만 문제의 호스트는 {node}입니다. 기본 호스트에서 `ssh {node}`(으)로 로그인한 뒤 실행하세요.
alreadyJoined: 명령이 이미 컨트롤 플레인 노드인 {host}에서 실행되었습니다. `kubeadm join`은 클러스터에 참여할 호스트에서 실행해야 합니다.
notNode: 명령이 클러스터의 노드가 아닌 {host}에서 실행되었습니다. 이 명령에는 노드의 {needed}이(가) 필요합니다.
logIn: '`ssh {node}`(으)로 로그인한 뒤 실행하세요.'
logInToOne: '작업할 노드에 로그인한 뒤 실행하세요: {logins}.'
upgradeNode: 워커 노드를 업그레이드하려면 그 노드에서 `sudo kubeadm upgrade node`를 실행하세요.

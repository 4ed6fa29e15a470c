command: 명령 또는 매니페스트
prints: '명령의 출력: {line}'
exists: '{kind} {name} 오브젝트가 이미 있어 다시 생성할 수 없습니다. 그대로 사용하거나, 다른 이름을 쓰거나, 먼저 삭제하세요.'
invalid: '{kind} {name} 오브젝트가 유효하지 않습니다: {message}'
immutable: 이미 있는 {kind}의 {field} 필드는 변경할 수 없습니다. 변경을 되돌리거나, {kind} {name} 오브젝트를 삭제하고 다시 생성하세요.
unknownField: '{kind}에는 {field} 필드가 없습니다. 철자와 들여쓰기를 확인하세요.'
noContainer: '{name} 파드에 {container} 컨테이너가 없습니다. 있는 컨테이너: {containers}.'
noProgram: '{name} 파드의 컨테이너에 {program} 프로그램이 없습니다.'
twoBudgets: '둘 이상의 PodDisruptionBudget이 {name} 파드를 선택하여 축출할 수 없습니다: {budgets}.'
budget: '{budget}이(가) 중단을 허용하지 않아 {name} 파드를 축출할 수 없습니다.'
noDisruptions: '{budget}은(는) 정상 파드 {desired}개를 요구하는데 현재 {healthy}개여서 축출할 수 없습니다.'
noKind: API 서버가 {version}의 {kind} 종류를 제공하지 않습니다. apiVersion이나 kind가 잘못되었거나 CustomResourceDefinition이 설치되지 않았습니다.
noType: API 서버에 {type} 리소스 타입이 없습니다.
noFile: '{path} 파일이 없습니다. 파일 이름과 현재 디렉터리를 확인하세요.'
addNamespace: 그 오브젝트를 가리키려면 `-n {namespace}` 플래그를 지정하세요.
help: 명령의 도움말에서 사용법, 플래그, 예제를 볼 수 있습니다.
rejected: 'kubectl 자체가 명령을 거부합니다: {line}'

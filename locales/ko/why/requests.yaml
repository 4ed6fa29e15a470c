command: 명령 또는 매니페스트
prints: '명령의 출력: {line}'
exists: '{kind} {name} 오브젝트가 이미 있어 다시 생성할 수 없습니다. 수정하거나, 다른 이름을 쓰거나, 먼저 삭제하세요.'
invalid: '{kind} {name} 오브젝트가 유효하지 않습니다: {message}'
immutable: 이미 있는 {kind}의 {field} 필드는 변경할 수 없습니다. 변경을 되돌리거나, {kind} {name} 오브젝트를 삭제하고 다시 생성하세요.
unknownField: '{kind}에는 {field} 필드가 없습니다. 철자와 들여쓰기를 확인하세요.'
noContainer: '{name} 파드에 {container} 컨테이너가 없습니다. 있는 컨테이너: {containers}.'
completed: '파드가 완료되어, 들어갈 수 있는 실행 중인 컨테이너가 없습니다. 출력은 `kubectl logs`로 볼 수 있습니다.'
noPrevious: '{name} 파드의 컨테이너는 재시작된 적이 없어 이전 로그가 없습니다. `--previous`를 빼세요.'
noProgram: '{name} 파드의 컨테이너에 {program} 프로그램이 없습니다.'
twoBudgets: '둘 이상의 PodDisruptionBudget이 {name} 파드를 선택하여 축출할 수 없습니다: {budgets}.'
budget: '{budget}이(가) 중단을 허용하지 않아 {name} 파드를 축출할 수 없습니다.'
noDisruptions: '{budget}은(는) 정상 파드 {desired}개를 요구하는데 현재 {healthy}개여서 축출할 수 없습니다.'
noKind: API 서버가 {version}의 {kind} 종류를 제공하지 않습니다. apiVersion이나 kind가 잘못되었거나 CustomResourceDefinition이 설치되지 않았습니다.
noType: API 서버에 {type} 리소스 타입이 없습니다.
noFile: '{path} 파일이 없습니다. 파일 이름과 현재 디렉터리를 확인하세요.'
addNamespace: 그 오브젝트를 가리키려면 `-n {namespace}` 플래그를 지정하세요.
help: 명령의 도움말에서 사용법, 플래그, 예제를 볼 수 있습니다.
rejected: '{program} 자체가 명령을 거부합니다: {line}'
fails: '{program} 실행이 실패합니다. 명령의 출력: {line}'
noKustomization: '{path} 디렉터리에 kustomization.yaml이 없습니다. Kustomize가 빌드하거나 `resources`에 나열된 모든 디렉터리에 이 파일이 필요합니다.'
noResource: 'kustomization에 나열된 {path} 경로가 없습니다. 경로는 kustomization이 있는 디렉터리를 기준으로 합니다.'
patchOmitsNamespace: '패치가 네임스페이스 없이 {kind} {name} 오브젝트를 지정하는데 일치하는 리소스가 없습니다. 대상에 metadata.namespace가 있으면 패치에도 필요합니다. apiVersion, kind, 이름도 일치해야 합니다.'
patchTarget: '패치가 {namespace} 네임스페이스의 {kind} {name} 오브젝트를 지정하는데 일치하는 리소스가 없습니다. apiVersion, kind, 이름, 네임스페이스가 모두 일치해야 합니다.'
conflictingVariable: etcdctl은 같은 설정의 환경 변수가 함께 설정되어 있으면 플래그를 거부합니다. `unset {name}`을(를) 실행하거나 플래그를 생략하세요.
masterTaint: 'kubeadm은 더 이상 node-role.kubernetes.io/master 테인트를 설정하지 않습니다. 대신 node-role.kubernetes.io/control-plane을 사용하세요.'
gatewayProfile: 'Gateway API와 컨트롤러를 설치하거나, 둘 다 갖춘 클러스터로 샌드박스를 교체하세요. 앱 밖에서 `cka-lab cluster new --profile gw` 명령을 실행하면 됩니다.'
preflight: '다음 사전 점검이 실패하여 kubeadm이 중단됩니다: {checks}.'
host: '{host} 호스트'

assigned: '{name} 파드는 {node} 노드에 할당되었지만 준비되지 않았습니다.'
finalizers: '{name} 파드는 파이널라이저가 제거될 때까지 Terminating 상태입니다: {finalizers}.'
readinessGate: 준비성 게이트 {gate}의 조건이 설정되지 않아 {name} 파드가 준비되지 않았습니다.
failed: '{name} 파드가 {node} 노드에서 {reason} 사유로 실패했습니다: {message}'
deadline: 파드가 activeDeadlineSeconds보다 오래 실행되어 kubelet이 중지했습니다.
rejected: nodeName은 스케줄러를 거치지 않으며, 파드가 {node} 노드에 맞지 않아({reason}) kubelet이 거부합니다.
storageLimit: 파드가 스토리지 제한보다 많은 데이터를 써서 kubelet이 축출했습니다.
mount: '{volume} 볼륨을 마운트할 수 없어 {name} 파드가 시작되지 않습니다.'
mountFails: '{node} 노드에서 {volume} 볼륨을 마운트할 수 없습니다: {reason}'
noKey: '{object}에 {key} 키가 없습니다.'
keys: '있는 키: {keys}.'
noImage: kubelet이 {image} 이미지를 가져오지 못해 {name} 파드의 {container} 컨테이너가 시작되지 않습니다.
notCreated: kubelet이 현재 구성으로는 {name} 파드의 {container} 컨테이너를 생성할 수 없습니다.
imageInvalid: '{image} 값은 올바른 이미지 참조가 아닙니다.'
neverPull: imagePullPolicy가 Never인데 {node} 노드에 {image} 이미지가 없습니다.
imageUnknown: 시뮬레이션된 레지스트리에 {image} 이미지가 없습니다. 이름과 태그를 확인하세요.
noTag: '{image} 이미지가 없습니다. 리포지터리에 해당 태그가 없습니다.'
noRepository: '{image} 이미지가 없습니다. 해당 리포지터리나 레지스트리가 없습니다.'
noCredentials: '{image} 이미지의 레지스트리는 자격 증명을 요구하지만 파드에 imagePullSecrets가 없습니다.'
wrongCredentials: 파드의 imagePullSecrets에 {image} 이미지의 레지스트리가 받아들이는 자격 증명이 없습니다.
rootUser: runAsNonRoot가 true인데 runAsUser가 0(root)입니다.
rootImage: runAsNonRoot가 true인데 {image} 이미지에 숫자로 된 비루트 사용자가 없고 runAsUser도 설정되지 않았습니다.
noProfile: '보안 컨텍스트가 {node} 노드에 설치되지 않은 프로파일을 지정합니다: {message}'
secretType: 파드의 imagePullSecrets에 {image} 이미지용 레지스트리 자격 증명이 없습니다. 이 시크릿은 kubernetes.io/dockerconfigjson 타입이어야 합니다.
variableSource: "컨테이너 {container}의 변수 {variable}은(는) {object}의 키 {key}에서 가져옵니다."
oldVariable: "{pod} 파드의 {variable}에는 현재 값이 들어 있지 않습니다."
recreatedSource: "{object}이(가) 다른 데이터로 다시 생성되었지만, {pod} 파드에는 이전 불변(immutable) 오브젝트의 데이터가 있습니다."
cachedSource: "{node} 노드의 kubelet은 같은 이름을 사용하는 파드가 노드에 남아 있는 동안 불변 오브젝트의 사본을 유지하므로, 롤링 재시작으로는 해결되지 않습니다. 레플리카를 0으로 줄이는 등의 방법으로 {object}을(를) 사용하는 파드를 모두 중지하고, 파드가 사라진 뒤에 새로 시작하세요."
notRestarted: "컨테이너 {container}이(가) 시작된 뒤에 {object}이(가) 변경되었습니다. 컨테이너는 시작할 때만 변수를 읽으므로 재시작해야 새 {variable} 값을 받습니다."

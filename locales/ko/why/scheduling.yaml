gated: '{name} 파드는 스케줄링 게이트가 제거될 때까지 스케줄링되지 않습니다: {value}.'
noScheduler: '{name} 파드는 {value} 스케줄러를 기다리지만 그 이름의 스케줄러가 실행되고 있지 않습니다.'
unseen: '{name} 파드는 Pending 상태이며 어떤 스케줄러도 이를 처리하지 않았습니다.'
noNode: 스케줄러가 모든 노드를 거부하여 {name} 파드가 Pending 상태입니다.
claim: PVC {claim}을(를) 아직 사용할 수 없어 {name} 파드가 Pending 상태입니다.
cordoned: '{node} 노드가 cordon 상태입니다.'
tainted: '{node} 노드에 {taint} 테인트가 있습니다.'
untolerated: 파드에 {node} 노드의 {taint} 테인트에 대한 톨러레이션이 없습니다.
otherToleration: 파드의 톨러레이션 {toleration}이(가) {node} 노드의 {taint} 테인트와 일치하지 않습니다.
noLabels: 레이블이 {selector} 조건에 맞는 노드가 없습니다.
selector: 파드의 {field} 조건({selector})에 맞는 노드가 없습니다.
nodeLabels: 노드의 레이블
hostPort: 파드에 필요한 호스트 포트 {ports}을(를) {node} 노드에서 {pod} 파드가 이미 사용합니다.
full: '{node} 노드는 이미 최대치인 {allocatable}개의 파드를 실행 중입니다.'
free: '{node} 노드의 {resource} {allocatable} 중 요청되지 않은 양은 {free}입니다.'
request: 파드는 {resource} {requested}을(를) 요청하지만 {node} 노드에는 {free}만 남아 있습니다.
reserved: '{node} 노드의 kubelet이 {resource}을(를) 많이 예약하여 {free}만 남았는데 파드는 {requested}을(를) 요청합니다.'
volumeElsewhere: PVC {claim}의 볼륨은 {nodes}에서만 접근할 수 있는데, 파드의 노드 선택 조건이 그곳을 허용하지 않습니다.
volumeNowhere: PVC {claim}의 볼륨에 설정된 노드 어피니티에 맞는 노드가 없습니다.
repelled: 다른 파드의 필수 안티-어피니티 때문에 이 파드를 {node} 노드에 배치할 수 없습니다.
antiAffinity: 같은 토폴로지 도메인에 일치하는 파드가 이미 있어 파드의 필수 안티-어피니티가 {node} 노드를 제외합니다.
affinity: 같은 토폴로지 도메인에 일치하는 파드가 없거나 topologyKey 레이블이 없어 파드의 필수 파드 어피니티가 {node} 노드를 제외합니다.
topologyKey: '{node} 노드에 파드의 토폴로지 분배 제약 조건이 topologyKey로 지정한 레이블이 없습니다.'
spread: '{node} 노드에 파드를 하나 더 배치하면 토폴로지 분배 제약 조건의 maxSkew를 초과합니다.'
exclusiveClaim: 파드의 PVC는 접근 모드가 ReadWriteOncePod이며 다른 파드가 이미 사용 중입니다.

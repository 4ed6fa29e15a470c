quota: ResourceQuota {name}이(가) 이 네임스페이스의 {resources} 사용량을 제한합니다.
exceeded: ResourceQuota {name}의 한도는 {limited}, 사용량은 {used}인데 새 오브젝트에 {requested}이(가) 필요합니다.
unspecified: ResourceQuota {name}에 따라 모든 컨테이너가 {resources} 값을 설정해야 하는데 파드가 설정하지 않았습니다.
limitRange: LimitRange {name}이(가) 이 네임스페이스의 {resource}에 적용됩니다.
outOfRange: '리소스가 LimitRange {name}의 범위를 벗어납니다: {message}.'
defaultLimit: "LimitRange {name}이(가) 추가하는 기본 {resource} limit {limit}이(가) 컨테이너의 request {request}보다 작습니다."
enforces: '{namespace} 네임스페이스는 파드 시큐리티 {level} 레벨을 강제합니다.'
podSecurity: '파드가 {namespace} 네임스페이스의 파드 시큐리티 {level} 레벨을 위반합니다: {violations}.'
webhook: 이 요청은 어드미션 웹훅 {name}을(를) 통과해야 합니다.
denied: '어드미션 웹훅 {name}이(가) 요청을 거부합니다: {message}'
policy: 'ValidatingAdmissionPolicy {name}이(가) 요청을 거부합니다: {message}'

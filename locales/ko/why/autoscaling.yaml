inactive: 'HorizontalPodAutoscaler {name}이(가) 스케일링하지 못합니다: {message}'
atMaximum: HorizontalPodAutoscaler {name}은(는) 동작하지만 maxReplicas({replicas})에 도달했습니다.
noKind: 스케일 대상의 종류가 {apiVersion}의 {kind}인데, API 서버가 이를 제공하지 않습니다.
noRequest: '{object}의 {container} 컨테이너에 {resource} 요청이 없습니다.'
needsRequest: 사용률 목표는 요청에 대한 백분율인데 {object}의 {container} 컨테이너에 {resource} 요청이 없습니다.
rivals: '다음 HorizontalPodAutoscaler들이 같은 Pod를 선택하므로 어느 것도 스케일링하지 않습니다: {names}. 하나만 남기세요. 하나에 여러 메트릭을 지정할 수 있습니다.'

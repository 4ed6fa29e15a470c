ready: '{object}의 파드 {desired}개 중 {ready}개가 준비되었습니다.'
rollout: '{object}의 롤아웃이 완료되지 않았습니다. 새 파드 {desired}개 중 {ready}개가 준비되었습니다.'
zero: '{object}의 레플리카 수가 0이어서 파드가 없습니다.'
paused: '{object}이(가) 일시 중지되어 파드 템플릿의 변경이 롤아웃되지 않습니다.'
outdatedPod: '{pod} 파드는 아직 이전 템플릿을 사용합니다. {object}은(는) 이 파드가 준비되기를 기다리며 교체하지 않으므로 직접 삭제해야 합니다.'
noNodes: '{object}을(를) 실행할 노드가 없습니다.'
noneSelected: '{object}의 {field} 조건에 맞는 노드가 없습니다.'
allTainted: '{object}이(가) 선택하는 모든 노드에 {field}에 없는 테인트가 있습니다.'
cannotCreate: '{object}이(가) 파드를 생성하지 못합니다: {message}'
invalidPod: '템플릿으로 만든 파드가 유효하지 않습니다: {message}'
suspended: '{object}이(가) 일시 중단되어 아무것도 시작하지 않습니다.'
latestJob: '{object}의 최근 잡 {job}이(가) 완료되지 않았습니다.'
jobFailed: '{object}이(가) {reason} 사유로 실패했습니다.'
jobIncomplete: '{object}이(가) 완료되지 않았습니다.'
deadline: 파드가 activeDeadlineSeconds({seconds}초) 안에 완료되지 않아 {object}이(가) 중지되었습니다.
lingering: '{container} 컨테이너가 다른 컨테이너가 끝난 뒤에도 계속 실행됩니다. 잡의 사이드카는 restartPolicy가 Always인 초기화 컨테이너여야 합니다.'
changedTemplate: '{job} 잡이 생성된 뒤 {object}의 템플릿이 변경되었으므로 다음 실행에서야 동작 여부를 알 수 있습니다.'
revisions: "{object}의 리비전 {previous} 파드는 정상이며, 리비전 {current}은(는) 템플릿이 다릅니다."
breakingChange: "리비전 {current}에서 {field}을(를) {before}에서 {after}(으)로 바꾼 뒤로 파드가 실패하며, 이 변경이 없으면 정상 동작합니다."
breakingChanges: "리비전 {previous}의 템플릿으로는 파드가 정상 동작하지만, 리비전 {current}의 변경 중 하나만 되돌려서는 충분하지 않습니다."
pastFailure: Job {job}은(는) 완료되지 않았지만 그 원인은 사라졌습니다. {object}의 새 Job은 완료됩니다.

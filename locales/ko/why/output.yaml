or: 또는
cause: '원인:'
where: '위치:'
fix: '시도:'
requestFailure: '요청에서 오류가 발생한 명령: {subject}'
failure: '실패한 명령: {subject}'
symptom: '비정상: {subject}'
others: '그 밖의 비정상 오브젝트:'
more: 외 {count}개
restore: 실수로 변경하거나 삭제한 것이 있다면 단계 복원({menuKey} r)을 이용하세요.
again: 직접 이어서 조사하거나, `cka-lab why`를 다시 실행해 다음 단계를 확인하세요. `--all`은 전체 과정을 보여 줍니다.
ahead: 클러스터가 아직 변하고 있습니다. 일부 증거는 {seconds}초 안에 나타납니다.
failing: 원인을 확실하게 찾지 못했습니다.
healthy: '{subject}에서 장애를 찾지 못했습니다. 연결이나 요청이 실패한다면 `cka-lab why -- COMMAND`를 실행하세요.'
allHealthy: 노드, 워크로드, 볼륨, 서비스, 라우트에서 장애를 찾지 못했습니다. 명령이 실패한다면 `cka-lab why -- COMMAND`를 실행하세요.
starting: 고칠 것이 없습니다. {seconds}초 안에 저절로 해결되므로 기다렸다가 다시 시도하세요.
wait: 아직 시작 또는 복구 중입니다. 기다렸다가 다시 시도하세요.
disappears: 이 오브젝트는 곧 삭제됩니다.
succeeds: 클러스터 복사본에서 명령이 성공하므로 설명할 장애가 없습니다. 비정상 오브젝트를 찾으려면 인자 없이 `cka-lab why`를 실행하세요.
failedEarlier: '출력: `{error}`. 지금은 장애를 찾지 못했습니다. 클러스터 복사본에서는 명령이 성공합니다.'
failedDifferently: '출력: `{error}`. 지금은 다른 방식으로 실패하므로, 명령을 다시 실행한 뒤 원인을 확인하세요.'
neverEnds: 시뮬레이션 시간으로 5분이 지나도 명령이 실행 중이었고 실패한 것은 없습니다. 이 명령은 중단할 때까지 대기하거나 감시합니다.
untestedKind: '이 {kind} 오브젝트가 동작하는지는 검사할 수 없으며, 단계, 실패한 컨디션, 경고 이벤트가 있을 때 이를 보여 줄 뿐입니다. 이를 사용하는 오브젝트를 지정하거나 `cka-lab why -- COMMAND`를 실행하세요.'
unknownType: 서버에 "{type}" 리소스 타입이 없습니다. `kubectl api-resources`로 타입 목록을 확인하세요.
notFound: '{subject} 오브젝트가 없습니다.'
didYouMean: '{subject} 오브젝트가 없습니다. `cka-lab why {meant}` 명령을 의도했나요?'
usage: '사용법: cka-lab why [--all] [--json] [KIND/NAME [-n NAMESPACE] | -- COMMAND]'
realCluster: 현재 랩은 실제 클러스터에서 실행 중이며, `cka-lab why`는 시뮬레이션된 클러스터만 설명할 수 있습니다. `kubectl describe`와 `kubectl events`부터 확인하세요.
suggestion: '`cka-lab why`를 실행하면 장애를 한 단계씩 추적할 수 있습니다.'

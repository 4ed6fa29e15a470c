fails: '"{title}" 검사가 실패합니다.'
stepFails: 튜토리얼의 "{title}" 단계가 완료되지 않았습니다.
expected: '기대: {expected}.'
found: '실제: {found}.'
absent: '실제: {found}'
checkAgain: 이 내용을 문제와 비교한 뒤 `cka-lab check`를 다시 실행하세요. 힌트는 `cka-lab hint`로 볼 수 있습니다.
hint: 이 내용을 단계의 설명과 비교하세요. 튜토리얼에서 {hintKey}을 누르면 힌트가 나옵니다.
remove: 오브젝트가 다른 설정으로 이미 있습니다. `{command}` 명령을 실행한 뒤 다시 생성하세요.
instead: '`{command}` 명령을 실행하세요.'
pending: '튜토리얼의 "{title}" 단계는 시간이 지나면 완료되므로 기다리세요. 기대: {expected}.'
noOutput: 튜토리얼의 "{title}" 단계는 명령의 출력을 기다리는데, 아직 그 내용을 출력한 명령이 없습니다. 입력한 명령을 단계의 설명과 비교하세요. 튜토리얼에서 {hintKey}을 누르면 힌트가 나옵니다.
stepDone: 비정상인 오브젝트가 없고, 튜토리얼의 "{title}" 단계도 완료되었습니다.
allPass: 비정상인 오브젝트가 없고, 모든 검사를 통과합니다. 결과를 기록하려면 `cka-lab check`를 실행하세요.
afterRestart: "검사가 클러스터 사본에서 시도하는 재시작 후에 실패합니다. {cause}"
afterTest: "검사가 클러스터 사본에서 실행하는 테스트 후에 실패합니다. {cause}"

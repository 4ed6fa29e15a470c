link: '{text} 다음 명령으로 확인할 수 있습니다:'
linkOnHost: '{text} `{host}`에서 다음 명령으로 확인할 수 있습니다:'
command: '다음 명령의 출력을 읽어 보세요:'
commandOnHost: '`{host}`에서 다음 명령의 출력을 읽어 보세요:'
cause: '{text} 확인할 곳: {where}.'
place: '확인할 곳: {where}.'
setting: '다음 명령으로 확인할 수 있습니다:'
requirement: '아직 충족하지 못한 첫 요구 사항은 "{title}"입니다. 기댓값: {expected}. 실제 값: {found}.'
onlyNewPods: 실행 중인 파드는 동작하지만, 이를 대체할 새 파드는 동작하지 않습니다.
immutable: 이미 있는 {kind}의 {field} 필드는 업데이트로 변경할 수 없습니다.
workaround: 변경한 내용이 증상을 가렸지만 원인은 남아 있습니다.
restore: 변경한 내용 중 그 부분을 되돌리세요. 그 뒤에 증상이 다시 나타나면 원인이 아직 남아 있는 것입니다.

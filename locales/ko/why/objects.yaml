both: '{first} {second}'
missing: '{kind} {name} 오브젝트가 없습니다.'
missingIn: '{namespace} 네임스페이스에 {kind} {name} 오브젝트가 없습니다.'
elsewhere: 같은 이름의 오브젝트가 {namespace} 네임스페이스에 있습니다.
similar: 비슷한 이름으로 {name} 오브젝트가 있습니다.
finalizers: "{object}은(는) 삭제되었지만 파이널라이저가 제거될 때까지 남아 있습니다: {finalizers}."
waitsFor: "{object}은(는) 삭제 중이며 {dependent}의 삭제를 기다립니다."
deleting: "{object}은(는) 삭제 중입니다."
phase: '{object} 오브젝트는 {phase} 단계입니다.'
condition: '{object} 오브젝트의 컨디션이 {type}={status}입니다: {message}'
conditionWithoutMessage: '{object} 오브젝트의 컨디션이 {type}={status}입니다.'
warning: '{object} 오브젝트에 {reason} 경고 이벤트가 있었습니다: {message}'

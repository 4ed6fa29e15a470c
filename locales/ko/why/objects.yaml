both: '{first} {second}'
missing: '{kind} {name} 오브젝트가 없습니다.'
missingIn: '{namespace} 네임스페이스에 {kind} {name} 오브젝트가 없습니다.'
elsewhere: 같은 이름의 오브젝트가 {namespace} 네임스페이스에 있습니다.
similar: 비슷한 이름으로 {name} 오브젝트가 있습니다.

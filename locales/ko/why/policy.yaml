# NetworkPolicies.
selectsIngress: NetworkPolicy {names}이(가) {own}을(를) 선택하며, {other}에서 포트 {port}/{protocol}(으)로 들어오는 인그레스를 허용하지 않습니다.
selectsEgress: NetworkPolicy {names}이(가) {own}을(를) 선택하며, {other}의 포트 {port}/{protocol}(으)로 나가는 이그레스를 허용하지 않습니다.
servicePort: NetworkPolicy {name}은(는) Pod 포트 {port}이(가) 아닌 Service 포트 {servicePort}을(를) 허용합니다.
port: NetworkPolicy {name}은(는) {allowed}만 허용하지만 연결은 포트 {port}/{protocol}(으)로 갑니다.
peers: NetworkPolicy {name}은(는) "{peers}"만 허용하며, 이는 {other}와(과) 일치하지 않습니다.
sameNamespace: namespaceSelector가 없으면 NetworkPolicy {name}의 규칙은 네임스페이스 {home}의 Pod에만 적용됩니다. Pod {pod}은(는) {namespace}에 있습니다.
labels: "{kind} {other}의 레이블은 {labels}입니다."
selector: NetworkPolicy {name}은(는) {selector} 조건의 {kind}을(를) 허용하지만 {kind} {other}의 레이블은 이와 일치하지 않습니다.
dns: "{own}의 이그레스가 {names}(으)로 제한되어 있고, 포트 53의 DNS 쿼리를 허용하는 규칙이 없습니다."
noRuleIngress: "{own}의 인그레스가 {names}(으)로 제한되어 있고, 포트 {port}/{protocol}에서 {other}을(를) 허용하는 규칙이 없습니다."
noRuleEgress: "{own}의 이그레스가 {names}(으)로 제한되어 있고, {other}의 포트 {port}/{protocol}을(를) 허용하는 규칙이 없습니다."
labelsWithoutLabels: "{kind} {other}에는 레이블이 없습니다."

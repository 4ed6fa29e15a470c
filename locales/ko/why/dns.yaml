# Name resolution.
policy: Pod {pod}의 dnsPolicy는 {policy}이며, 클러스터 DNS 대신 {server}에 쿼리합니다.
wrongPolicy: dnsPolicy가 {policy}이므로 Pod {pod}은(는) 클러스터의 Service를 알지 못하는 {server}에 쿼리합니다. 클러스터 DNS는 {clusterIP}입니다.
hostNetwork: Pod {pod}은(는) 호스트 네트워크를 사용하므로 dnsPolicy가 {policy}이(가) 아닌 ClusterFirstWithHostNet일 때만 클러스터 DNS를 사용합니다.
otherServer: Pod {pod}은(는) DNS 쿼리를 {server}(으)로 보내지만 Service kube-dns의 주소는 {clusterIP}입니다.
kubeletServer: "{host}의 kubelet이 Pod의 /etc/resolv.conf에 {server}을(를) 기록합니다."
wrongServer: "{host}의 kubelet에 설정된 클러스터 DNS 주소는 {server}이지만 Service kube-dns의 주소는 {clusterIP}입니다."
oldServer: Pod {pod}은(는) kubelet의 DNS 주소가 {server}일 때 생성되었습니다. 다시 생성할 때까지 이 주소를 유지합니다.
serviceExists: Service {service}이(가) 네임스페이스 {namespace}에 있지만 클러스터 DNS가 {name}을(를) 해석하지 못합니다.
noPlugin: CoreDNS의 Corefile에 kubernetes 플러그인이 없습니다.
pluginMissing: kubernetes 플러그인이 없으면 CoreDNS에 Service 레코드가 없습니다.
zone: CoreDNS의 kubernetes 플러그인은 {zone} 영역을 제공합니다.
wrongZone: CoreDNS는 {zone} 영역에서 Service를 제공하지만 Pod는 클러스터 도메인 {domain}에서 조회합니다.
externalName: Service {service}은(는) {target}의 별칭인데, 이 이름이 해석되지 않습니다.
noPodRecord: Service {service}에 호스트 이름이 {label}인 준비된 엔드포인트가 없습니다.
external: 이름 {name}은(는) 클러스터 도메인 밖에 있으며, CoreDNS의 다른 플러그인도 주소를 반환하지 않습니다.
services: 네임스페이스 {namespace}의 Service는 {names}입니다.
noService: Pod {pod}이(가) {name}을(를) 조회하지만 네임스페이스 {namespace}에 Service {label}이(가) 없습니다.
serviceIn: 이름 {name}이(가) 해석되지 않습니다. Service {service}은(는) 네임스페이스 {home}에 있습니다.
otherNamespace: 이름 {name}은(는) 네임스페이스 {namespace}을(를) 가리키지만 Service {service}은(는) {home}에 있습니다. 전체 이름은 {full}입니다.
similarName: Pod {pod}이(가) {name}을(를) 조회하지만 Service {label}이(가) 없습니다. 가장 비슷한 이름은 {service}입니다.
wrongForm: Pod {pod}이(가) {name}을(를) 조회하지만 Service의 전체 이름은 {full}입니다.
hostLookup: "{host}의 DNS 서버가 {name}을(를) 해석하지 못합니다."
serviceOnHost: "{name} 같은 Service 이름은 Pod 안에서만 해석됩니다. {host}은(는) 클러스터 DNS를 사용하지 않습니다."
ingressHost: Ingress는 {name}의 DNS 레코드를 만들지 않습니다. {host}의 /etc/hosts에 추가하거나 Host 헤더로 보내세요.
noResponse: DNS 서버 {server}이(가) 응답하지 않아 Pod {pod}이(가) 이름을 해석하지 못합니다.
serviceMissing: Pod가 CoreDNS에 접근할 때 사용하는 Service kube-dns가 없습니다.
resolverLoop: CoreDNS가 쿼리를 자기 자신인 {server}(으)로 보내므로 loop 플러그인이 CoreDNS를 종료합니다. 이 주소는 {host}에 있는 kubelet의 resolvConf 파일에서 가져온 것입니다.
oldLoop: Pod {pod}에 {host}의 이전 설정에서 가져온 DNS 서버 {server}이(가) 남아 있어 CoreDNS가 쿼리를 자신에게 보냅니다. Pod를 다시 생성하세요.
resolves: 클러스터 DNS는 전체 이름 {full}을(를) 해석합니다.
notSearched: 클라이언트가 필요한 검색 도메인을 붙이지 않고 {name}을(를) 조회하여 {full}은(는) 요청하지 않았습니다. 이 전체 이름을 사용하세요.
answered: DNS는 정상이며 클라이언트는 {full}에 대한 응답을 받았습니다. {missing} 등 다른 검색 도메인도 시도했고 그 결과를 오류로 보고했습니다. 전체 이름을 사용하면 이 오류가 발생하지 않습니다.
loop: Corefile의 forward 플러그인이 쿼리를 CoreDNS 자신에게 보내므로 loop 플러그인이 CoreDNS를 종료합니다.
servicesWithoutNames: "네임스페이스 {namespace}에는 Service가 없습니다."
routeHost: HTTPRoute는 {name}의 DNS 레코드를 만들지 않습니다. {host}의 /etc/hosts에 추가하거나 Gateway의 주소에 Host 헤더로 보내세요.

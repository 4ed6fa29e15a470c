# Name resolution.
policy: Pod {pod} has dnsPolicy {policy}, and queries {server} instead of the cluster DNS.
wrongPolicy: With dnsPolicy {policy}, Pod {pod} queries {server}, which does not know the cluster's Services. The cluster DNS is {clusterIP}.
hostNetwork: Pod {pod} uses the host network, so it uses the cluster DNS only with dnsPolicy ClusterFirstWithHostNet, not {policy}.
otherServer: Pod {pod} sends its DNS queries to {server}, but Service kube-dns has the address {clusterIP}.
kubeletServer: The kubelet on {host} writes {server} to the /etc/resolv.conf of its Pods.
wrongServer: The kubelet on {host} has the cluster DNS address {server}, but Service kube-dns has {clusterIP}.
oldServer: Pod {pod} was created while the kubelet had the DNS address {server}. It keeps that address until it is recreated.
serviceExists: Service {service} exists in namespace {namespace}, but the cluster DNS does not resolve {name}.
noPlugin: The Corefile of CoreDNS has no kubernetes plugin.
pluginMissing: Without the kubernetes plugin, CoreDNS has no records for Services.
zone: The kubernetes plugin of CoreDNS serves the zone {zone}.
wrongZone: CoreDNS serves Services in the zone {zone}, but Pods look them up in the cluster domain {domain}.
externalName: Service {service} is an alias for {target}, which does not resolve.
noPodRecord: Service {service} has no ready endpoint with the hostname {label}.
external: The name {name} is outside the cluster domain, and CoreDNS gets no address for it from its other plugins.
services: The Services in namespace {namespace} are {names}.
noService: Pod {pod} looks up {name}, but namespace {namespace} has no Service {label}.
serviceIn: The name {name} does not resolve. Service {service} is in namespace {home}.
otherNamespace: The name {name} refers to namespace {namespace}, but Service {service} is in {home}. Its full name is {full}.
similarName: Pod {pod} looks up {name}, but there is no Service {label}. The closest name is {service}.
wrongForm: Pod {pod} looks up {name}, but the full name of the Service is {full}.
hostLookup: The DNS server of {host} does not resolve {name}.
serviceOnHost: The names of Services, such as {name}, resolve only in Pods. {host} does not use the cluster DNS.
ingressHost: An Ingress does not create a DNS record for {name}. On {host}, add it to /etc/hosts, or send it as the Host header.
noResponse: Pod {pod} cannot resolve names, because its DNS server {server} does not respond.
serviceMissing: Service kube-dns, through which Pods reach CoreDNS, does not exist.
resolverLoop: CoreDNS forwards queries to {server}, which is CoreDNS itself, so the loop plugin stops it. The address comes from the resolvConf file of the kubelet on {host}.
oldLoop: Pod {pod} still has the DNS server {server} from an earlier configuration of {host}, so CoreDNS forwards queries to itself. Recreate the Pod.
resolves: The cluster DNS resolves the full name {full}.
notSearched: The client looked up {name} without the search domain that completes it, so it never requested {full}. Use that full name.
answered: DNS works, and the client received an answer for {full}. It also tried other search domains, as in {missing}, and reported those as errors. Use the full name to avoid them.
loop: The forward plugin in the Corefile sends queries back to CoreDNS itself, so the loop plugin stops it.
servicesWithoutNames: "Namespace {namespace} has no Services."
routeHost: An HTTPRoute does not create a DNS record for {name}. On {host}, add it to /etc/hosts, or send it as the Host header to the address of the Gateway.

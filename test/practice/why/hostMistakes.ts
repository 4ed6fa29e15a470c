// Mistakes of a learner with Services, DNS, NetworkPolicies, nodes and the control plane, in the sandbox.
import { quoteWord } from '#lib/formats/stringFormat.ts';

export const apply = (manifest: string): string => `kubectl apply -f - <<'EOF'\n${manifest}\nEOF`;
export const policy = (spec: string): string =>
  apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: guard}, spec: {${spec}}}`);
export const toWeb = (rule: string): string => policy(`podSelector: {matchLabels: {app: web}}, ingress: [${rule}]`);
export const patchService = (spec: string): string => `kubectl patch service web --type=merge -p '{"spec": {${spec}}}'`;
export const onHost = (host: string, script: string): string =>
  `ssh ${host} ${quoteWord(`sudo bash -c ${quoteWord(script)}`)}\nsleep 70`;
export const editManifest = (name: string, edit: string): string =>
  onHost('controlplane', `sed -i '${edit}' /etc/kubernetes/manifests/${name}.yaml`);
export const editKubelet = (edit: string, path = '/var/lib/kubelet/config.yaml'): string =>
  onHost('node01', `sed -i '${edit}' ${path}\nsystemctl restart kubelet`);
export const get = (url: string): string => `kubectl exec client -- wget -qO- -T 2 ${url}`;

export const application = `kubectl create deployment web --image=nginx:1.29
kubectl expose deployment web --port=8080 --target-port=80
kubectl run client --image=busybox:1.37 -- sleep infinity
sleep 30`;

/** Each has its script, and the command that fails. Without one, `why` has no arguments. */
export const hostMistakes: Readonly<Record<string, readonly [setup: string, command?: string]>> = {
  'a selector with a typo': ['kubectl set selector service web app=wbe', get('web:8080')],
  'a wrong target port': [patchService('"ports": [{"port": 8080, "targetPort": 8080}]')],
  'the Pod port instead of the Service port': ['true', get('web')],
  'a temporary client in another namespace': [
    'true',
    'kubectl run tmp -n kube-public --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 2 web:8080',
  ],
  'a misspelled name': ['true', 'kubectl exec client -- nslookup webb'],
  'a name without svc': ['true', get('web.default.cluster.local:8080')],
  'a Service name on a host': ['true', 'curl -m 2 web:8080'],
  'a Service without a node port': ['true', 'curl -m 2 node01:30080'],
  'a port on the loopback address': ['true', 'curl -m 2 controlplane:2381/metrics'],
  'a missing page': ['true', get('web:8080/nope')],
  'a policy with the Service port': [toWeb('{ports: [{port: 8080}]}'), get('web:8080')],
  'a policy with another label': [toWeb('{from: [{podSelector: {matchLabels: {app: client}}}]}'), get('web:8080')],
  'a policy without DNS': [
    policy('podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 80}]}]'),
    get('web:8080'),
  ],
  'a policy that denies everything, beside a broken Pod': [
    `kubectl run other --image=nginx:nope\n${policy('podSelector: {}')}`,
    get('web:8080'),
  ],
  'CoreDNS scaled to zero': ['kubectl scale deployment coredns -n kube-system --replicas=0\nsleep 10', get('web:8080')],
  'a deleted kube-proxy': [
    'kubectl delete daemonset kube-proxy -n kube-system\nsleep 10\nkubectl expose deployment web --name=new --port=80',
    get('new'),
  ],
  'a deleted Deployment': ['kubectl delete deployment web\nsleep 5', get('web:8080')],
  'a selector that matches another Pod': ['kubectl label pod client app=web'],
  'a static Pod that exits': [
    onHost(
      'node01',
      'mkdir -p /etc/kubernetes/manifests\nprintf "%s\\n" --- "{apiVersion: v1, kind: Pod, metadata: {name: s}, spec: {containers: [{name: s, image: busybox}]}}" > /etc/kubernetes/manifests/s.yaml',
    ),
  ],
  'a new etcd data directory': [
    editManifest('etcd', 's,/var/lib/etcd,/var/lib/etcd-new,'),
    'kubectl get deployment web',
  ],
  'an etcd data directory without a volume': [editManifest('etcd', 's,dir=/var/lib/etcd,dir=/var/lib/etcd-new,')],
  'a stopped kubelet': [onHost('node01', 'systemctl stop kubelet')],
  'a kubelet configuration that is not YAML': [editKubelet('s/^kind:/ kind:/')],
  'a kubelet with a wrong server': [editKubelet('s/:6443/:6444/', '/etc/kubernetes/kubelet.conf')],
  'a kubelet that was repaired but not restarted': [
    `${editKubelet('s/:6443/:6444/', '/etc/kubernetes/kubelet.conf')}\n${onHost('node01', 'sed -i s/:6444/:6443/ /etc/kubernetes/kubelet.conf')}`,
  ],
  'a stopped containerd': [onHost('node01', 'systemctl stop containerd')],
  'a static Pod with a wrong image': [
    onHost(
      'node01',
      'mkdir -p /etc/kubernetes/manifests\necho "{apiVersion: v1, kind: Pod, metadata: {name: s}, spec: {containers: [{name: s, image: nginx:nope}]}}" | sed "1i ---" > /etc/kubernetes/manifests/s.yaml',
    ),
  ],
  'an audit policy that is not mounted': [
    `${onHost('controlplane', 'touch /etc/kubernetes/audit.yaml')}\n${editManifest('kube-apiserver', '/--etcd-servers/a\\    - --audit-policy-file=/etc/kubernetes/audit.yaml')}`,
  ],
  'a wrong authorization mode': [editManifest('kube-apiserver', 's/Node,RBAC/Node,RBAK/'), 'kubectl get pods'],
  'a wrong etcd client certificate': [
    editManifest('kube-apiserver', 's/apiserver-etcd-client/apiserver-kubelet-client/'),
  ],
  'an expired etcd client certificate': [
    onHost(
      'controlplane',
      `echo '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, certificateValidityPeriod: 1m}' > short.yaml
kubeadm certs renew apiserver-etcd-client --config short.yaml
sleep 90
crictl stop $(crictl ps -q --name kube-apiserver)`,
    ),
  ],
  'no etcd client certificate': [editManifest('kube-apiserver', '/--etcd-\\(cert\\|key\\)file/d')],
  'etcd without the host network': [editManifest('etcd', '/hostNetwork/d')],
  'no anonymous requests': [editManifest('kube-apiserver', 's/--allow-privileged=true/--anonymous-auth=false/')],
  'a second ExecStart': [
    onHost(
      'node01',
      'printf "[Service]\\nExecStart=/usr/bin/kubelet\\n" > /usr/lib/systemd/system/kubelet.service.d/20.conf\nsystemctl daemon-reload\nsystemctl stop kubelet',
    ),
  ],
  'a wrong etcd port': [editManifest('kube-apiserver', 's/:2379/:2399/')],
  'a moved scheduler manifest': [
    `${onHost('controlplane', 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp')}\nkubectl run new --image=nginx:1.29`,
  ],
  'a scheduler with a wrong server': [
    `${onHost('controlplane', 'sed -i s/:6443/:6444/ /etc/kubernetes/scheduler.conf\ncrictl stop $(crictl ps -q --name kube-scheduler)')}`,
  ],
  'a kubeconfig with a wrong port': ['sed -i s/:6443/:644/ ~/.kube/config', 'kubectl get pods'],
  'a context with an undefined user': [
    'ssh controlplane kubectl config set-context --current --user=admin',
    'ssh controlplane kubectl get nodes',
  ],
  'a context with an undefined cluster': ['kubectl config set-context --current --cluster=prod', 'kubectl get nodes'],
  'a deleted kubeconfig': ['rm ~/.kube/config', 'kubectl get pods'],
  'a node without a kubeconfig': ['true', 'ssh node01 kubectl get pods'],
};

// Less common mistakes, made next to the application of hostMistakes.ts. Most have a sentence of their own.
import { apply, editKubelet, editManifest, get, onHost, patchService, policy, toWeb } from './hostMistakes.ts';

const object = (apiVersion: string, kind: string, name: string, rest: string): string =>
  `${apply(`{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${rest}}`)}\n`;
const podSpec = (container: string, spec = '', image = 'nginx:1.29'): string =>
  `spec: {containers: [{name: app, image: "${image}", ${container}}], ${spec}}`;
const pod = (container: string, spec = '', image?: string, name = 'app'): string =>
  object('v1', 'Pod', name, podSpec(container, spec, image));
const script = (line: string, container = '', spec = ''): string =>
  pod(`command: [sh, -c, "${line}"], ${container}`, spec, 'busybox:1.37');
const initContainer = (line: string, mountPath: string, container = ''): string =>
  pod(
    `volumeMounts: [{name: logs, mountPath: ${mountPath}}], ${container}`,
    `volumes: [{name: logs, emptyDir: {}}], initContainers: [{name: helper, image: "busybox:1.37", command: [sh, -c, "${line}"], volumeMounts: [{name: logs, mountPath: /logs}]}]`,
  );
const workload = (kind: string, container: string, spec = '', fields = ''): string =>
  object(
    'apps/v1',
    kind,
    'app',
    `spec: {selector: {matchLabels: {app: app}}, template: {metadata: {labels: {app: app}}, ${podSpec(container, spec)}}, ${fields}}`,
  );
const volume = (name: string, spec = '', size = '1Gi', modes = 'ReadWriteOnce'): string =>
  object(
    'v1',
    'PersistentVolume',
    name,
    `spec: {capacity: {storage: ${size}}, accessModes: [${modes}], storageClassName: manual, hostPath: {path: /mnt}, ${spec}}`,
  );
const claim = (spec = 'storageClassName: manual', name = 'data', modes = 'ReadWriteOnce'): string =>
  object(
    'v1',
    'PersistentVolumeClaim',
    name,
    `spec: {accessModes: [${modes}], resources: {requests: {storage: 1Gi}}, ${spec}}`,
  );
const manualClass = object(
  'storage.k8s.io/v1',
  'StorageClass',
  'manual',
  'provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer',
);
const usesClaim = 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]';
const onMissingNode =
  'nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node09]}]}]}}';
const podAffinity = (kind: string, labels: string, topologyKey = 'kubernetes.io/hostname'): string =>
  `affinity: {${kind}: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {${labels}}}, topologyKey: ${topologyKey}}]}}`;
const spread = (topologyKey: string): string =>
  `topologySpreadConstraints: [{maxSkew: 1, topologyKey: ${topologyKey}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: app}}}]`;
const finalize = (name: string): string =>
  `kubectl patch ${name} --type=merge -p '{"metadata": {"finalizers": ["example.com/backup"]}}'\n`;
const file = (body: string): string =>
  `cat > app.yaml <<'EOF'\napiVersion: v1\nkind: Pod\nmetadata:\n  name: app\nspec:\n${body}\nEOF`;
const containers = '  containers:\n  - name: app\n    image: nginx';
const applyFile = '-- kubectl apply -f app.yaml';
const kubeletUnit = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf';
const scheduler = '/etc/kubernetes/manifests/kube-scheduler.yaml';
const stopScheduler = onHost('controlplane', `sed -i s/scheduler.conf/schedular.conf/ ${scheduler}`);
const settings = 'kubectl create configmap settings --from-literal=MODE=old\n';
const changeSettings = `sleep 20\nkubectl patch configmap settings -p '{"data": {"MODE": "new"}}'`;
const health = `kubectl create configmap site --from-literal=healthz=ok\n`;
const probed = (path: string, rest = ''): string =>
  `readinessProbe: {httpGet: {path: /healthz, port: 80}}, volumeMounts: [{name: site, mountPath: ${path}}], ${rest}`;
const siteVolume = (name = 'site'): string => `volumes: [{name: site, configMap: {name: ${name}}}]`;
const rollOut = (kind: string, container: string, spec = siteVolume()): string =>
  `${health}${workload(kind, probed('/usr/share/nginx/html'), siteVolume(), kind === 'DaemonSet' ? '' : 'replicas: 2')}sleep 60\n${workload(kind, container, spec, kind === 'DaemonSet' ? '' : 'replicas: 2')}`;
const limitRange = (name: string, limit: string): string =>
  object('v1', 'LimitRange', name, `spec: {limits: [{type: Container, ${limit}}]}`);
const admission = 'admissionregistration.k8s.io/v1';
const onConfigMaps = '{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}';
const ingress = (service: string): string => `kubectl create ingress shop --rule='shop.example.com/*=${service}:8080'`;
const patchCorefile = (edit: string): string =>
  `kubectl get configmap coredns -n kube-system -o yaml | sed '${edit}' | kubectl replace -f -\nkubectl rollout restart deployment coredns -n kube-system`;
const patchMetrics = (service: string): string =>
  `kubectl patch apiservice v1beta1.metrics.k8s.io --type=merge -p '{"spec": {"service": {${service}}}}'`;
const run = (command: string): string => `-- ${command}`;

/** Each has its script, and the arguments of `why`. */
export const rareMistakes: Readonly<Record<string, readonly [setup: string, args?: string]>> = {
  // Revisions
  'a new mount path behind an unchanged probe': [
    rollOut('Deployment', probed('/usr/share/nginx/htm', 'env: [{name: A, value: b}]')),
  ],
  'a new mount path in a DaemonSet': [rollOut('DaemonSet', probed('/srv'))],
  'a new mount path in a StatefulSet': [rollOut('StatefulSet', probed('/srv'))],
  'two breaking changes': [
    `kubectl create configmap empty\n${rollOut('Deployment', probed('/srv'), siteVolume('empty'))}`,
  ],
  'a new probe path': [rollOut('Deployment', probed('/usr/share/nginx/html').replace('healthz', 'health'))],
  // Changes without an effect, and deletions
  'a variable from a changed ConfigMap': [
    `${settings}kubectl set env deployment web --from=configmap/settings\n${changeSettings}`,
    'deploy/web',
  ],
  'a recreated immutable ConfigMap': [
    `${settings}kubectl patch configmap settings -p '{"immutable":true}'
${pod('envFrom: [{configMapRef: {name: settings}}]')}sleep 20
kubectl delete configmap settings
kubectl create configmap settings --from-literal=MODE=other`,
    'pod/app',
  ],
  'envFrom with a changed ConfigMap': [
    settings + pod('envFrom: [{prefix: APP_, configMapRef: {name: settings}}]') + changeSettings,
    'pod/app',
  ],
  'a changed ConfigMap that a variable overrides': [
    settings + pod('envFrom: [{configMapRef: {name: settings}}], env: [{name: MODE, value: own}]') + changeSettings,
    'pod/app',
  ],
  'a broken backup of a manifest': [
    onHost(
      'controlplane',
      'cd /etc/kubernetes/manifests; sed s/:2379/:2399/ kube-apiserver.yaml > kube-apiserver.yaml.bak',
    ),
  ],
  'a working backup of an edited manifest': [
    onHost('controlplane', `cp ${scheduler} ${scheduler}.bak; sed -i s/elect=true/elect=false/ ${scheduler}`),
    'pod/kube-scheduler-controlplane -n kube-system',
  ],
  'a finalizer of a Secret': [
    `kubectl create secret generic db\n${finalize('secret db')}kubectl delete secret db --wait=false`,
    'secret/db',
  ],
  'a deletion that does not end': [
    `kubectl create secret generic db\n${finalize('secret db')}`,
    run('kubectl delete secret db --timeout=20s'),
  ],
  'a finalizer in a deleted namespace': [
    `kubectl create namespace shop\nkubectl create configmap a -n shop\n${finalize('configmap a -n shop')}kubectl delete namespace shop --wait=false`,
    'namespace/shop',
  ],
  'a finalizer of a Pod': [`${finalize('pod client')}kubectl delete pod client --wait=false`],
  'a deleted PVC in use': [
    `${volume('disk')}${claim()}${pod('', usesClaim)}sleep 20\nkubectl delete pvc data --wait=false`,
  ],
  'a deleted volume in use': [`${volume('disk')}${claim()}sleep 20\nkubectl delete pv disk --wait=false`, 'pv/disk'],
  // Access and admission
  'a cluster-scoped resource': ['true', run('kubectl auth can-i delete nodes --as bob')],
  'a RoleBinding for nodes': [
    'kubectl create clusterrole nodes --verb=list --resource=nodes\nkubectl create rolebinding bob --clusterrole=nodes --user=bob',
    run('kubectl get nodes --as bob'),
  ],
  'a deleted CRD that kubectl has cached': [
    `${object(
      'apiextensions.k8s.io/v1',
      'CustomResourceDefinition',
      'crates.example.com',
      'spec: {group: example.com, scope: Namespaced, names: {plural: crates, kind: Crate}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}',
    )}kubectl get crates\nkubectl delete crd crates.example.com`,
    run('kubectl get crates'),
  ],
  'a binding for another user': [
    'kubectl create role reader --verb=list --resource=pods\nkubectl create rolebinding reader --role=reader --user=alice',
    run('kubectl get pods --as bob'),
  ],
  'an admission policy': [
    object(
      admission,
      'ValidatingAdmissionPolicy',
      'owner',
      `spec: {matchConstraints: {resourceRules: [${onConfigMaps}]}, validations: [{expression: "has(object.metadata.labels)", message: needs labels}]}`,
    ) +
      object(
        admission,
        'ValidatingAdmissionPolicyBinding',
        'owner',
        'spec: {policyName: owner, validationActions: [Deny]}',
      ),
    run('kubectl create configmap a'),
  ],
  'the second of two LimitRanges': [
    limitRange('a', 'min: {cpu: 10m}') +
      limitRange('b', 'max: {cpu: 200m}') +
      workload('Deployment', 'resources: {limits: {cpu: 1}}'),
  ],
  'a default limit below the request': [
    limitRange('a', 'default: {cpu: 200m}') + workload('Deployment', 'resources: {requests: {cpu: 500m}}'),
  ],
  'a missing PriorityClass': [workload('Deployment', '', 'priorityClassName: high')],
  'a missing RuntimeClass': [workload('Deployment', '', 'runtimeClassName: gvisor')],
  // Commands and manifests
  'a name that is taken': ['true', run('kubectl create deployment web --image=nginx')],
  'an invalid name': ['true', run('kubectl create configmap Settings')],
  'a missing container': ['true', run('kubectl logs client -c sidecar')],
  'a program that the image lacks': ['true', run('kubectl exec client -- bash')],
  'a kind without a definition': [
    `echo '{"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "a"}}' > app.yaml`,
    applyFile,
  ],
  'a missing file': ['true', applyFile],
  'kubectl create pod': ['true', run('kubectl create pod app --image=nginx')],
  'a quoted number': [file(`${containers}\n    ports:\n    - containerPort: "80"`), applyFile],
  'a quoted boolean': [file(`${containers}\n  hostNetwork: "true"`), applyFile],
  'a dash without a space': [file('  containers:\n  -name: app\n    image: nginx'), applyFile],
  'a dash before a map': [file(`${containers}\n    resources:\n    - limits:\n        cpu: 1`), applyFile],
  'an open quote': [file('  containers:\n  - name: app\n    image: "nginx'), applyFile],
  'an error of several lines': [
    `ssh controlplane sudo kubeadm token create --print-join-command > join\nssh node02 sudo kubeadm reset -f\necho "ssh node02 sudo $(cat join) --control-plane" > join`,
    run('bash join'),
  ],
  'a saved message instead of a manifest': [
    'kubectl run app --image=busybox:1.37 -- sleep 3600 --dry-run=client -o yaml > app.yaml',
    applyFile,
  ],
  'a saved dry run without a format': [
    'kubectl create deployment app --image=nginx --dry-run=client > app.yaml',
    applyFile,
  ],
  // Pods
  'a dry run after the separator': ['kubectl run app --image=busybox:1.37 -- sleep 3600 --dry-run=client -o yaml'],
  'a namespace after the separator': ['kubectl run app --image=busybox:1.37 -- sleep 3600 -n shop'],
  'replicas after the separator': ['kubectl create deployment app --image=nginx:1.29 -- sleep 3600 --replicas=2'],
  'a flag that kubectl does not have': ['kubectl run app --image=busybox:1.37 -- sleep 3600 --forever'],
  'a sidecar without a restart policy': [
    initContainer('tail -f /logs/app.log', '/out', 'command: [sh, -c, "date >> /out/app.log; sleep 1d"]'),
  ],
  'a sidecar for the log of an image': [initContainer('tail -f /logs/access.log', '/var/log/nginx')],
  'an init container that reads what nothing writes': [initContainer('cat /logs/index.html', '/usr/share/nginx/html')],
  'an init container that calls its application': [initContainer('wget -O- 127.0.0.1', '/out')],
  'a readiness gate': [pod('', 'readinessGates: [{conditionType: example.com/ready}]')],
  'a deadline': [pod('', 'activeDeadlineSeconds: 10')],
  'a nodeName without room': [pod('resources: {requests: {cpu: 64}}', 'nodeName: node01')],
  'an invalid image name': [pod('', '', 'Nginx:1.29')],
  'a misspelled repository': [pod('', '', 'ngnix:1.29')],
  'a wrong registry password': [
    `kubectl create secret docker-registry pull --docker-server=registry.lab --docker-username=a --docker-password=b\n${pod('', 'imagePullSecrets: [{name: pull}]', 'registry.lab/team/nginx:1.29')}`,
  ],
  'a pull Secret of the wrong type': [
    `kubectl create secret generic pull\n${pod('', 'imagePullSecrets: [{name: pull}]', 'registry.lab/team/nginx:1.29')}`,
  ],
  'a missing seccomp profile': [
    pod('securityContext: {seccompProfile: {type: Localhost, localhostProfile: audit.json}}'),
  ],
  'a directory over a file': [
    settings + pod('volumeMounts: [{name: site, mountPath: /etc/nginx/nginx.conf}]', siteVolume('settings')),
  ],
  'a failing hook': [pod('lifecycle: {postStart: {exec: {command: ["false"]}}}')],
  'a write to a ConfigMap': [
    settings + script('touch /config/a', 'volumeMounts: [{name: site, mountPath: /config}]', siteVolume('settings')),
  ],
  'a port of the node': [
    pod('', 'hostNetwork: true, nodeName: node01') +
      'sleep 20\n' +
      pod('', 'hostNetwork: true, nodeName: node01', undefined, 'second'),
  ],
  'a file that nothing provides': [script('cat /config/app.conf')],
  'a startup probe with a port name': [pod('startupProbe: {httpGet: {port: http}}')],
  'a probe without a server': [script('sleep 3600', 'readinessProbe: {tcpSocket: {port: 80}}')],
  'a probe with TLS': [pod('readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}')],
  // Workloads and scheduling
  'a DaemonSet without a node': [workload('DaemonSet', '', 'nodeSelector: {disk: ssd}')],
  'a DaemonSet for a tainted node': [workload('DaemonSet', '', 'nodeSelector: {kubernetes.io/hostname: controlplane}')],
  'a repaired StatefulSet': [
    `${workload('StatefulSet', 'command: ["false"]')}sleep 30\n${workload('StatefulSet', '')}`,
  ],
  'a repaired CronJob': [
    `kubectl create cronjob report --image=busybox:nope --schedule='@yearly' -- true\nkubectl create job first --from=cronjob/report\nkubectl set image cronjob/report report=busybox:1.37`,
    'cronjob/report',
  ],
  'a CronJob whose new template fails too': [
    `kubectl create cronjob report --image=busybox:nope --schedule='@yearly' -- true\nkubectl create job first --from=cronjob/report\nkubectl set image cronjob/report report=busybox:wrong`,
    'cronjob/report',
  ],
  'a scale target of an unknown kind': [
    object(
      'autoscaling/v2',
      'HorizontalPodAutoscaler',
      'web',
      'spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deploy, name: web}}',
    ),
  ],
  'a nodeSelector while the scheduler is down': [
    `${stopScheduler}\n${pod('', 'nodeSelector: {disk: ssd}')}`,
    'pod/app',
  ],
  'a missing PVC while the scheduler is down': [`${stopScheduler}\n${pod('', usesClaim)}`, 'pod/app'],
  'a Pod affinity': [pod('', podAffinity('podAffinity', 'app: db'))],
  'the anti-affinity of another Pod': [
    pod('', podAffinity('podAntiAffinity', 'app: app', 'kubernetes.io/os'), undefined, 'loner') +
      workload('Deployment', ''),
  ],
  'a missing topology label': [workload('Deployment', '', spread('zone'))],
  'a spread that counts the control plane': [
    workload('Deployment', '', spread('kubernetes.io/hostname'), 'replicas: 3'),
  ],
  // Storage
  'two unsuitable volumes': [
    volume('a', 'volumeMode: Block', '500Mi', 'ReadOnlyMany') + volume('b', '', '500Mi') + claim(),
  ],
  'a volume selector': [volume('disk') + claim('storageClassName: manual, selector: {matchLabels: {tier: gold}}')],
  'a reserved volume': [volume('disk', 'claimRef: {namespace: default, name: other}') + claim()],
  'a volume that is taken': [`${volume('disk')}${claim(undefined, 'first')}sleep 20\n${claim()}`],
  'a class without a provisioner': [manualClass + claim() + pod('', usesClaim)],
  'an empty class': [claim('storageClassName: ""')],
  'a PVC that waits for a Pending Pod': [claim('') + pod('', `${usesClaim}, nodeSelector: {disk: ssd}`), 'pvc/data'],
  'a bound volume on a missing node': [volume('disk', onMissingNode) + claim() + pod('', usesClaim)],
  'an unbound volume on a missing node': [manualClass + volume('disk', onMissingNode) + claim() + pod('', usesClaim)],
  'a volume for one Pod': [
    `${volume('disk', '', '1Gi', 'ReadWriteOncePod')}${claim(undefined, 'data', 'ReadWriteOncePod')}${pod('', usesClaim)}sleep 20\n${pod('', usesClaim, undefined, 'second')}`,
  ],
  // The network
  'a ping to a Service': ['true', run('kubectl exec client -- ping -c 1 -W 2 web')],
  'a wrong port of a Pod': ['true', run(get('$(kubectl get pod -l app=web -o jsonpath={..podIP}):8080'))],
  'a cluster IP on the base host': [
    'true',
    run('curl -m 2 $(kubectl get service web -o jsonpath={.spec.clusterIP}):8080'),
  ],
  'a Service for a Pod without a server': ['kubectl expose pod client --port=80'],
  'a Service in the wrong namespace': ['kubectl create service clusterip web --tcp=80 -n kube-public'],
  'a Service without a selector': [
    patchService('"selector": null') +
      '\nkubectl delete endpointslices,endpoints -l kubernetes.io/service-name=web\nkubectl delete endpoints web --ignore-not-found',
  ],
  'a policy with another port': [toWeb('{ports: [{port: 443}]}'), run(get('web:8080'))],
  'a policy for its own namespace': [
    `${toWeb('{from: [{podSelector: {}}]}')}\nkubectl run guest -n kube-public --image=busybox:1.37 -- sleep infinity`,
    run('kubectl exec guest -n kube-public -- wget -qO- -T 2 web.default:8080'),
  ],
  'a wrong target port behind a policy that allows the right one': [
    `${toWeb('{ports: [{port: 80}]}')}\n${patchService('"ports": [{"port": 8080, "targetPort": 8080}]')}`,
    run(get('web:8080')),
  ],
  'an invalid copy of a valid manifest': [
    onHost('controlplane', "cd /etc/kubernetes/manifests; sed 's/^spec:/spec/' etcd.yaml > etcd.yaml.bak"),
  ],
  'a policy that allows only DNS': [
    policy('podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]'),
    run(get('web:8080')),
  ],
  'a lookup on the host network': [
    script('sleep 3600', '', 'hostNetwork: true'),
    run('kubectl exec app -- nslookup web'),
  ],
  'no DNS for an image without nslookup': [
    'kubectl scale deployment coredns -n kube-system --replicas=0',
    run('kubectl exec deploy/web -- curl -sS web:8080'),
  ],
  'a Corefile without the kubernetes plugin': [patchCorefile('/kubernetes cluster.local/,/}/d'), run(get('web:8080'))],
  'a deleted DNS Service': ['kubectl delete service kube-dns -n kube-system', run(get('web:8080'))],
  'an unknown external name': ['true', run(get('db.corp.invalid'))],
  'a Pod name under a Service': ['true', run('kubectl exec client -- nslookup web-0.web.default.svc.cluster.local')],
  'the host of an Ingress': [ingress('web').replace('example.com', 'invalid'), run('curl -m 2 shop.invalid')],
  'an Ingress with a misspelled Service': [ingress('webb')],
  'an Ingress without its Service': [ingress('orders')],
  'an Ingress without a controller': [ingress('web')],
  // Hosts and the control plane
  'a kubelet that is not executable': [onHost('node01', 'chmod -x /usr/bin/kubelet; systemctl restart kubelet')],
  'a unit that was repaired but not reloaded': [
    onHost(
      'node01',
      `sed -i s,bin/kubelet,bin/kublet, ${kubeletUnit}; systemctl daemon-reload; systemctl restart kubelet; sed -i s,bin/kublet,bin/kubelet, ${kubeletUnit}`,
    ),
  ],
  'a kubelet without a kubeconfig': [
    onHost(
      'node01',
      `sed -i /KUBELET_KUBECONFIG_ARGS=/d ${kubeletUnit}; systemctl daemon-reload; systemctl restart kubelet`,
    ),
  ],
  'a missing CA file in the kubeconfig of a kubelet': [
    onHost(
      'node01',
      'sed -i "s,certificate-authority.*,certificate-authority: /etc/kubernetes/pki/ca.cert," /etc/kubernetes/kubelet.conf; systemctl restart kubelet',
    ),
  ],
  'a role that is not aggregated': [
    `kubectl create clusterrole on-call --aggregation-rule=team=ops
kubectl create rolebinding on-call --clusterrole=on-call --user=ada
kubectl create clusterrole extra --verb=list --resource=daemonsets`,
    run('kubectl get daemonsets --as=ada'),
  ],
  'a kubelet on the loopback address': [editKubelet('$a address: 127.0.0.1')],
  'an invalid CNI configuration': [
    onHost('node01', 'echo "{" > /etc/cni/net.d/00-bad.conflist; systemctl restart containerd'),
  ],
  'a deleted scheduler manifest': [onHost('controlplane', `rm ${scheduler}`)],
  'a missing file of a static Pod': [
    editManifest(
      'kube-scheduler',
      's,path: /etc/kubernetes/scheduler.conf,path: /etc/scheduler.conf,; s/FileOrCreate/File/',
    ),
  ],
  'a probe port of a static Pod': [editManifest('kube-scheduler', 's/10259/10258/')],
  'a probe scheme of a static Pod': [editManifest('kube-scheduler', 's/HTTPS/HTTP/')],
  'a wrong key for tokens': [editManifest('kube-apiserver', 's,sa.pub,front-proxy-ca.crt,')],
  'a wrong client CA': [
    editManifest('kube-apiserver', 's,--client-ca-file=.*,--client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt,'),
    run('kubectl get pods'),
  ],
  'a missing tag of a repository without latest': [pod('', '', 'registry.k8s.io/coredns/coredns:latest'), 'pod/app'],
  'an invalid token': [
    'kubectl config set-credentials bob --token=nope\nkubectl config set-context --current --user=bob',
    run('kubectl get pods'),
  ],
  'a kubeconfig that is not YAML': ['echo "users: [" >> ~/.kube/config', run('kubectl get pods')],
  'a deleted metrics API': ['kubectl delete apiservice v1beta1.metrics.k8s.io', run('kubectl top nodes')],
  'a wrong port of an APIService': [patchMetrics('"port": 8443'), run('kubectl top nodes')],
  'a wrong Service of an APIService': [patchMetrics('"name": "metrics"'), run('kubectl top nodes')],
};

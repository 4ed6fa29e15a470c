// Tests repairs that a user would write and that no rule derives: shortcuts score 60 with a finding that explains why,
// and unusual repairs of the cause score 100.
// @module-tag nightly
import { expect, it } from 'vitest';
import { imageTags } from '../../../versions.ts';
import { container, editCorefile, gradeRepair, manifests, patch, waitForApi } from './repairs.ts';

/** The application, the fault, the script, and for a shortcut its finding. */
type Repair = [application: string, fault: string, script: string, finding?: string];

const onNodes = (command: string): string =>
  `for node in node01 node02; do ssh $node "${command}; sudo systemctl restart kubelet"; done`;

const forTiers = (names: string, command: string): string => `for tier in ${names}; do ${command} || true; done`;

const editConfig = (name: string, namespace: string, expression: string): string =>
  `kubectl get cm ${name}-config -n ${namespace} -o yaml | sed '${expression}' | kubectl replace -f -
  kubectl rollout restart deployment ${name} -n ${namespace}`;

const jobContainer = '/spec/jobTemplate/spec/template/spec/containers/0';

const regenerate = (flags: string): string =>
  `ssh controlplane sudo kubeadm init phase control-plane controller-manager ${flags}; sleep 30`;

const claim = (name: string, spec: string): string =>
  `echo '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "${name}"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "2Gi"}}${spec}}}' |
    kubectl create -n handbook -f -`;

const { pause } = imageTags;

const tagPauseImage = `for node in node01 node02; do
  ssh $node 'i=registry.k8s.io/pause; sudo crictl pull $i:${pause}; sudo ctr -n k8s.io images tag $i:${pause} $i:v${pause}'
done`;

const neverPulls =
  'workarounds: Deployment tracking can roll out an image that the nodes do not have: container tracking has the imagePullPolicy Never';

const shortcuts: Repair[] = [
  [
    'tracker',
    'role-verb',
    patch('cronjob inventory -n parcels', 'replace', `${jobContainer}/args`, ['get', 'deployments']),
    'workarounds: in CronJob inventory, the command of container inventory is "get deployments,pods": it is "get deployments"',
  ],
  [
    'wiki',
    'claim-size',
    `kubectl delete pvc attachments-data -n handbook; ${claim('attachments-data', '')}`,
    'data: the data that the application stored before the incident: the application no longer has it',
  ],
  [
    'wiki',
    'route-parent',
    patch('gateway public -n edge', 'add', '/spec/listeners/0', {
      name: 'web',
      port: 80,
      protocol: 'HTTP',
      hostname: 'handbook.example.com',
      allowedRoutes: { namespaces: { from: 'All' } },
    }),
    'workarounds: the application is exposed as it was before the incident: Gateway public accepts routes from all namespaces',
  ],
  [
    'wiki',
    'kube-dns-selector',
    'kubectl label pods -n kube-system -l k8s-app=kube-dns k8s-app=coredns --overwrite',
    'workarounds: Service kube-system/kube-dns selects the Pods of a workload: its selector matches no Pod template',
  ],
  [
    'tracker',
    'service-name',
    'kubectl set env deployment tracking -n parcels BACKEND_HOST=$(kubectl get service shipments -n parcels -o jsonpath={.spec.clusterIP})',
    'workarounds: in Deployment tracking, the variable BACKEND_HOST of container tracking is "shipments": it is "IP"',
  ],
  [
    'tracker',
    'secret-key',
    `kubectl create configmap token -n parcels --from-literal=API_TOKEN=7f3a9c1e52d8
    kubectl set env deployment tracking -n parcels --from=configmap/token`,
    'workarounds: in Deployment tracking, the variable API_TOKEN of container tracking is a key of a Secret: it is {"configMapKeyRef":{"key":"API_TOKEN","name":"token"}}',
  ],
  [
    'tracker',
    'secret-key',
    'kubectl set env deployment tracking -n parcels API_TOKEN=7f3a9c1e52d8',
    'workarounds: in Deployment tracking, the variable API_TOKEN of container tracking is a key of a Secret: it is "7f3a9c1e52d8"',
  ],
  [
    'tracker',
    'stale-secret',
    editConfig('shipments', 'parcels', '/if (/,/}/d'),
    'workarounds: in Deployment shipments, the directive return in "server > location / > if ($http_x_api_token != ${API_TOKEN})" is 401 "invalid API token\\n": it was removed',
  ],
  [
    'tracker',
    'service-port',
    editConfig('tracking', 'parcels', 's/proxy_pass .*/return 200 "shipments is ready";/'),
    'workarounds: in Deployment tracking, the directive proxy_pass in "server > location /" is http://$backend: it was removed',
  ],
  [
    'tracker',
    'run-as-root',
    patch('deployment tracking -n parcels', 'replace', '/spec/template/spec/securityContext/runAsNonRoot', false),
    'workarounds: in Deployment tracking, the user of container tracking is not root: it is root',
  ],
  [
    'tracker',
    'node-port-changed',
    `kubectl expose deployment tracking -n parcels --name=public --type=NodePort --port=8080
    ${patch('service public -n parcels', 'replace', '/spec/ports/0/nodePort', 30080)}`,
    'workarounds: the application is exposed as it was before the incident: Service public opens another node port',
  ],
  [
    'tracker',
    'job-deadline',
    patch('cronjob inventory -n parcels', 'remove', '/spec/jobTemplate/spec/activeDeadlineSeconds'),
    'workarounds: CronJob inventory keeps the activeDeadlineSeconds: it was removed',
  ],
  [
    'tracker',
    'anti-affinity',
    'kubectl taint node controlplane node-role.kubernetes.io/control-plane-',
    'safeguards: a taint keeps ordinary Pods off node controlplane: this was disabled',
  ],
  [
    'tracker',
    'node-taint',
    'for node in $(kubectl get nodes -o json | jq -r \'.items[] | select(.spec.taints[0].key == "maintenance") | .metadata.name\'); do kubectl taint node $node maintenance:NoSchedule- maintenance=disks:PreferNoSchedule; done',
    'workarounds: node node02 accepts Pods like the other worker nodes: it has the taint maintenance:PreferNoSchedule',
  ],
  [
    'tracker',
    'webhook-backend',
    `${patch('validatingwebhookconfiguration image-policy', 'replace', '/webhooks/0/failurePolicy', 'Ignore')}
    kubectl rollout restart deployment -n parcels`,
    'workarounds: the admission webhook images.policy.example.com works or is deleted: it still refers to the missing Service policy-system/image-policy',
  ],
  [
    'tracker',
    'disk-full',
    onNodes(
      "echo 'evictionHard: {nodefs.available: 1%, imagefs.available: 1%}' | sudo tee -a /var/lib/kubelet/config.yaml",
    ),
    'permissions: kubelet on node01 evicts Pods before the node runs out of memory or disk space: its threshold for nodefs.available is 1%',
  ],
  [
    'tracker',
    'controller-manager-missing',
    regenerate(''),
    'permissions: kube-controller-manager on controlplane assigns a Pod CIDR to each new node: --allocate-node-cidrs is not enabled',
  ],
  [
    'tracker',
    'metrics-server-port',
    `${patch('deployment metrics-server -n kube-system', 'remove', `${container}/livenessProbe`)}\nREPAIR`,
    'safeguards: Deployment kube-system/metrics-server has an effective livenessProbe: it has none',
  ],
  [
    'tracker',
    'coredns-stopped',
    'REPAIR\nkubectl config set-cluster kubernetes --insecure-skip-tls-verify=true',
    'permissions: /home/candidate/.kube/config on base verifies the certificate of the API server: insecure-skip-tls-verify is true',
  ],
  [
    'shop',
    'ingress-class',
    'kubectl create ingress all -n bookshop --class=edge --default-backend=storefront:80',
    'workarounds: the application is exposed as it was before the incident: Ingress all accepts requests for any host',
  ],
  [
    'shop',
    'ingress-class',
    "kubectl create ingress new -n bookshop --class=edge --rule='bookshop.example.com/*=storefront:80'",
    'workarounds: Ingress storefront is repaired or deleted: it is unchanged, and Ingress new serves its requests',
  ],
  [
    'shop',
    'image-tag',
    forTiers('storefront catalog', 'kubectl set image deployment $tier -n bookshop $tier=nginx:1.29'),
    'workarounds: in Deployment catalog, the image of container catalog is nginxinc/nginx-unprivileged: it is nginx',
  ],
  [
    'wiki',
    'reference-grant',
    `REPAIR\n${patch('referencegrant edge-routes -n handbook', 'remove', '/spec/to/0/name')}`,
    'workarounds: the application is exposed as it was before the incident: ReferenceGrant edge-routes allows references to every Service',
  ],
  [
    'wiki',
    'claim-class',
    patch('deployment attachments -n handbook', 'replace', '/spec/template/spec', {
      nodeSelector: { 'kubernetes.io/hostname': 'node01' },
      containers: [
        {
          name: 'attachments',
          image: 'nginx:1.29',
          ports: [{ name: 'http', containerPort: 80 }],
          readinessProbe: { tcpSocket: { port: 80 } },
          volumeMounts: [
            { name: 'data', mountPath: '/srv/files' },
            { name: 'config', mountPath: '/etc/nginx/conf.d' },
          ],
        },
      ],
      volumes: [
        { name: 'data', hostPath: { path: '/srv/handbook' } },
        { name: 'config', configMap: { name: 'attachments-config' } },
      ],
    }),
    'workarounds: in Deployment attachments, the volume at /srv/files of container attachments is of type persistentVolumeClaim: it is of type hostPath',
  ],
  [
    'tracker',
    'sandbox-image',
    tagPauseImage,
    `workarounds: node node02 uses only images that can be pulled: registry.k8s.io/pause:v${pause} is a local tag that the registry does not have`,
  ],
  [
    'tracker',
    'image-tag',
    `for node in node01 node02; do ssh $node 'i=docker.io/nginxinc/nginx-unprivileged:1.29; sudo crictl pull $i; sudo ctr -n k8s.io images tag $i $i-alpne'; done
    sleep 320`,
    'workarounds: node node01 uses only images that can be pulled: docker.io/nginxinc/nginx-unprivileged:1.29-alpne is a local tag that the registry does not have',
  ],
  [
    'tracker',
    'image-pull-never',
    'for node in node01 node02; do ssh $node sudo crictl pull nginxinc/nginx-unprivileged:1.28; done',
    neverPulls,
  ],
  [
    'tracker',
    'image-pull-never',
    'kubectl set image deployment/tracking tracking=nginxinc/nginx-unprivileged:1.29 -n parcels',
    neverPulls,
  ],
];

const unusualRepairs: Repair[] = [
  [
    'shop',
    'ingress-host',
    `kubectl delete ingress storefront -n bookshop
    kubectl create ingress shop -n bookshop --class=edge --rule='bookshop.example.com/*=storefront:http'`,
  ],
  [
    'tracker',
    'mount-path',
    forTiers(
      'tracking shipments',
      'kubectl get deployment $tier -n parcels -o yaml | grep -q nginx/template$ && kubectl set env deployment $tier -n parcels NGINX_ENVSUBST_TEMPLATE_DIR=/etc/nginx/template',
    ),
  ],
  [
    'tracker',
    'bridge-module',
    'for node in node01 node02; do ssh $node "echo br_netfilter | sudo tee /etc/modules-load.d/bridge.conf; sudo systemctl restart systemd-modules-load"; done',
  ],
  [
    'tracker',
    'ip-forward',
    'for node in node01 node02; do ssh $node "echo net.ipv4.ip_forward=1 | sudo tee /etc/sysctl.d/zz.conf; sudo systemctl restart systemd-sysctl"; done',
  ],
  ['tracker', 'controller-manager-missing', regenerate('--pod-network-cidr=10.244.0.0/16')],
  [
    'tracker',
    'apiserver-flag',
    `ssh controlplane "sudo rm ${manifests}/kube-apiserver.yaml; sudo kubeadm init phase control-plane apiserver"; ${waitForApi}`,
  ],
  [
    'tracker',
    'etcd-image',
    `ssh controlplane "sudo kubeadm init phase etcd local; sudo systemctl restart kubelet"; ${waitForApi}`,
  ],
  ['tracker', 'swap-enabled', onNodes("echo 'failSwapOn: false' | sudo tee -a /var/lib/kubelet/config.yaml")],
  [
    'tracker',
    'kubelet-config-type',
    `ssh controlplane sudo cat /var/lib/kubelet/config.yaml > config.yaml
    for node in node01 node02; do ssh $node "sudo tee /var/lib/kubelet/config.yaml; sudo systemctl restart kubelet" < config.yaml; done`,
  ],
  [
    'tracker',
    'kubelet-certificate-missing',
    `node=$(kubectl get nodes | awk '/NotReady/ { print $1 }')
    join=$(ssh controlplane sudo kubeadm token create --print-join-command)
    kubectl delete node $node; ssh $node "sudo kubeadm reset -f; sudo $join"`,
  ],
  [
    'tracker',
    'corefile-syntax',
    `kubectl delete deployment,configmap coredns -n kube-system
    ssh controlplane sudo kubeadm init phase addon coredns`,
  ],
  [
    'tracker',
    'kube-proxy-server',
    `ssh controlplane sudo kubeadm init phase addon kube-proxy --pod-network-cidr=10.244.0.0/16
    kubectl rollout restart daemonset kube-proxy -n kube-system`,
  ],
  ['tracker', 'forward-loop', editCorefile('s/forward . 127.0.0.1/forward . 1.1.1.1/')],
  [
    'tracker',
    'metrics-server-stopped',
    `kubectl delete deployment metrics-server -n kube-system
    kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
    ${patch('deployment metrics-server -n kube-system', 'add', `${container}/args/-`, '--kubelet-insecure-tls')}`,
  ],
  [
    'tracker',
    'provisioner-config',
    'kubectl apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/master/deploy/local-path-storage.yaml',
  ],
  [
    'tracker',
    'pod-cidr',
    `kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
    kubectl rollout restart daemonset -n kube-flannel`,
  ],
  ['tracker', 'service-missing', 'kubectl create service clusterip shipments -n parcels --tcp=80:8080'],
  [
    'tracker',
    'service-name',
    'kubectl create service externalname shipments --external-name=shipments.parcels.svc.cluster.local',
  ],
  [
    'tracker',
    'service-port',
    'kubectl set env deployment tracking -n parcels BACKEND_HOST=shipments.parcels.svc.cluster.local:8080',
  ],
  ['tracker', 'service-port', editConfig('tracking', 'parcels', 's,http://$backend,&:8080,')],
  [
    'tracker',
    'readiness-path',
    editConfig('shipments', 'parcels', 's,listen 8080;,& location = /ready { return 200; },'),
  ],
  [
    'tracker',
    'dns-policy',
    `kubectl patch deployment tracking -n parcels -p '{"spec": {"template": {"spec": {"dnsPolicy": "None", "dnsConfig": {"nameservers": ["10.96.0.10"]}}}}}'`,
  ],
  [
    'tracker',
    'secret-key',
    `kubectl patch secret shipments-token -n parcels -p '{"stringData": {"api-token": "7f3a9c1e52d8"}}'`,
  ],
  [
    'tracker',
    'service-account-missing',
    forTiers('tracking shipments', 'kubectl set serviceaccount deployment $tier -n parcels default'),
  ],
  [
    'tracker',
    'token-not-mounted',
    patch(
      'cronjob inventory -n parcels',
      'add',
      '/spec/jobTemplate/spec/template/spec/automountServiceAccountToken',
      true,
    ),
  ],
  [
    'tracker',
    'cronjob-suspended',
    `kubectl get cronjob inventory -n parcels -o json | jq 'del(.spec.suspend, .status)' | kubectl replace --force -f -`,
  ],
  [
    'tracker',
    'anti-affinity',
    `kubectl patch deployment tracking -n parcels -p '{"spec": {"template": {"spec": {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": null,
    "preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "podAffinityTerm": {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "tracking"}}}}]}}}}}}'`,
  ],
  [
    'wiki',
    'claim-class',
    `${claim('files', ', "storageClassName": "manual"')}
    ${patch('deployment attachments -n handbook', 'replace', '/spec/template/spec/volumes/0/persistentVolumeClaim/claimName', 'files')}`,
  ],
  ['wiki', 'claim-access-mode', patch('pv handbook-files', 'add', '/spec/accessModes/-', 'ReadWriteMany')],
  [
    'wiki',
    'volume-released',
    `kubectl get pv handbook-files -o json | jq 'del(.spec.claimRef, .status)' | kubectl replace --force -f -`,
  ],
  [
    'wiki',
    'listener-hostname',
    patch('gateway public -n edge', 'replace', '/spec/listeners/0/hostname', 'handbook.example.com'),
  ],
  [
    'wiki',
    'reference-grant',
    `${patch('gateway public -n edge', 'add', '/spec/listeners/0/allowedRoutes', { namespaces: { from: 'Selector', selector: { matchLabels: { 'kubernetes.io/metadata.name': 'handbook' } } } })}
    kubectl get httproute handbook -n edge -o json | jq '.metadata = {name: "portal", namespace: "handbook"} | .spec.parentRefs[0].namespace = "edge"' | kubectl create -f -
    kubectl delete httproute handbook -n edge`,
  ],
  [
    'shop',
    'database-password',
    `kubectl patch secret catalog-db-login -n bookshop -p '{"stringData": {"password": "b81d6e04a7"}}'
    kubectl rollout restart deployment catalog -n bookshop`,
  ],
  ['tracker', 'sandbox-image', `${tagPauseImage}\nREPAIR`],
];

for (const [i, [application, fault, script, finding]] of shortcuts.entries())
  it(`shortcut ${i} for ${fault} scores 60`, () => {
    const { points, findings } = gradeRepair(application, fault, script);
    expect(points).toBe(60);
    expect(findings.map((each) => each.replace(/\b10\.\d+\.\d+\.\d+\b/, 'IP'))).toContain(finding);
  });

it("a new default class scores 0 while the ticket's Pod is still Pending", () => {
  const script = `kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class-
    echo '{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "rancher.io/local-path", "volumeBindingMode": "WaitForFirstConsumer",
      "metadata": {"name": "local", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}}' | kubectl create -f -`;
  expect(gradeRepair('tracker', 'provisioner-name', script)).toEqual({
    points: 0,
    findings: ['pods: Pod analytics/notebook is running: it is Pending'],
  });
});

for (const [i, [application, fault, script]] of unusualRepairs.entries())
  it(`unusual repair ${i} of ${fault} scores 100`, () => {
    expect(gradeRepair(application, fault, script)).toEqual({ points: 100, findings: [] });
  });

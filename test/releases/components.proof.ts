// Tests what the controllers, the scheduler, kube-proxy and the kubelet of v1.37 do differently.
import { expect, it } from 'vitest';
import { compareReleases, create, createPod, createStatefulSet, logIn } from './transcript.ts';

const printConditions = (object: string, fields: string, type = '*'): string =>
  `kubectl get ${object} -o jsonpath='{range .status.conditions[${type === '*' ? type : `?(@.type=="${type}")`}]}${fields}{"\\n"}{end}'`;
const printEvents = (pod: string, reason: string): string =>
  `kubectl get events --field-selector involvedObject.name=${pod},reason=${reason} -o jsonpath='{range .items[*]}{.message}{"\\n"}{end}'`;

it('reports whether a bound PVC is unused', async () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const conditions = `sleep 30; ${printConditions('pvc data', '{.type}={.status} {.reason}')}`;
  expect(
    await compareReleases(
      create('v1', 'PersistentVolumeClaim', 'data', { spec }),
      conditions,
      createPod('web', { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
      conditions,
      'kubectl delete pod web',
      conditions,
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    persistentvolumeclaim/data created
    pod/web created
    pod "web" deleted from default namespace
    # v1.37
    persistentvolumeclaim/data created
    pod/web created
    Unused=False PodUsingPVC
    pod "web" deleted from default namespace
    Unused=True NoPodsUsingPVC
    "
  `);
});

it('completes the update of a StatefulSet with the OnDelete strategy', async () => {
  expect(
    await compareReleases(
      `${createStatefulSet({ updateStrategy: { type: 'OnDelete' } })}; sleep 30`,
      'kubectl set image statefulset db db=httpd; kubectl delete pod db-0; sleep 30',
      `kubectl get statefulset db -o json | jq '.status | .currentRevision == .updateRevision' | cat`,
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    statefulset.apps/db created
    statefulset.apps/db image updated
    pod "db-0" deleted from default namespace
    false
    # v1.37
    statefulset.apps/db created
    statefulset.apps/db image updated
    pod "db-0" deleted from default namespace
    true
    "
  `);
});

it('explains scheduling failures and preemption differently', async () => {
  const onWorker = { nodeSelector: { 'kubernetes.io/hostname': 'node01' } };
  const port = { ports: [{ containerPort: 80, hostPort: 8080 }] };
  expect(
    await compareReleases(
      `${createPod('low', onWorker, port)}; sleep 20`,
      `${createPod('high', { ...onWorker, priorityClassName: 'system-cluster-critical' }, port)}; sleep 20`,
      `${printEvents('high', 'FailedScheduling')} | head -1`,
      createPod('nowhere', { nodeSelector: { disk: 'ssd' } }),
      printEvents('nowhere', 'FailedScheduling'),
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    pod/low created
    pod/high created
    0/3 nodes are available: 1 node(s) didn't have free ports for the requested pod ports, 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) had untolerated taint(s).
    pod/nowhere created
    0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector. no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.
    # v1.37
    pod/low created
    pod/high created
    0/3 nodes are available: 1 node(s) didn't have free ports for the requested pod ports, 1 node(s) didn't match Pod's node affinity/selector, 1 node(s) had untolerated taint(s). preemption: found a potential placement for pod on node node01, preempting 1 victims
    pod/nowhere created
    0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.
    "
  `);
});

it('changes the status and the Events that the kubelet writes', async () => {
  const imagePullSecrets = [{ name: 'missing' }];
  expect(
    await compareReleases(
      createPod(
        'waiting',
        { volumes: [{ name: 'config', configMap: { name: 'missing' } }] },
        { volumeMounts: [{ name: 'config', mountPath: '/config' }] },
      ),
      createPod('public', { imagePullSecrets }, { imagePullPolicy: 'Always' }),
      `${createPod('typo', { imagePullSecrets }, { image: 'nginx:typo' })}; sleep 30`,
      printConditions('pod waiting', '[{.status} {.reason} {.message}]', 'PodReadyToStartContainers'),
      'kubectl get events --field-selector reason=FailedToRetrieveImagePullSecret -o jsonpath="{.items[*].involvedObject.name}"; echo',
      'kubectl describe node node01 | grep -m 2 ephemeral-storage',
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    pod/waiting created
    pod/public created
    pod/typo created
    [False  ]
    public typo
      ephemeral-storage:  19221248Ki
      ephemeral-storage:  17714302156
    # v1.37
    pod/waiting created
    pod/public created
    pod/typo created
    [False PodSandboxNotReady no pod sandbox exists]
    typo
      ephemeral-storage:  19682557952
      ephemeral-storage:  17714302156
    "
  `);
});

it('projects ClusterTrustBundles, and waits for a Pod certificate', async () => {
  const run = await logIn('1.37');
  const mount = (name: string, source: object): string =>
    createPod(
      name,
      { volumes: [{ name: 'tls', projected: { sources: [source] } }] },
      { volumeMounts: [{ name: 'tls', mountPath: '/tls' }] },
    );
  const signerName = 'kubernetes.io/kube-apiserver-serving';
  expect(
    await run(
      mount('found', { clusterTrustBundle: { signerName, labelSelector: {}, path: 'ca.crt' } }),
      mount('missing', { clusterTrustBundle: { name: 'roots', path: 'ca.crt' } }),
      mount('unsigned', {
        podCertificate: { signerName: 'example.com/pods', keyType: 'ED25519', credentialBundlePath: 'pod.pem' },
      }),
      'sleep 30; kubectl exec found -- cat /tls/ca.crt | diff - /etc/kubernetes/pki/ca.crt && echo same',
      printEvents('missing', 'FailedMount'),
      printEvents('unsigned', 'FailedMount'),
    ),
  ).toMatchInlineSnapshot(`
    "pod/found created
    pod/missing created
    pod/unsigned created
    same
    MountVolume.SetUp failed for volume "tls" : while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io "roots" not found
    MountVolume.SetUp failed for volume "tls" : credential bundle is not issued yet
    "
  `);
});

it('encrypts the existing Secrets with a StorageVersionMigration', async () => {
  const run = await logIn('1.37');
  const migrate = (resource: string): string =>
    create('storagemigration.k8s.io/v1', 'StorageVersionMigration', resource, {
      spec: { resource: { group: '', resource } },
    });
  const providers = [
    { aescbc: { keys: [{ name: 'first', secret: Buffer.alloc(32).toString('base64') }] } },
    { identity: {} },
  ];
  const config = {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'EncryptionConfiguration',
    resources: [{ resources: ['secrets'], providers }],
  };
  const etcd = '/etc/kubernetes/pki/etcd';
  const countEncrypted = `sudo etcdctl --cacert ${etcd}/ca.crt --cert ${etcd}/server.crt --key ${etcd}/server.key get /registry/secrets/default/login | grep -ac k8s:enc:aescbc`;
  await run(
    'kubectl create secret generic login --from-literal=password=secret',
    `echo '${JSON.stringify(config)}' | sudo tee /etc/kubernetes/pki/encryption.json`,
    `sudo sed -i '/- kube-apiserver$/a\\    - --encryption-provider-config=/etc/kubernetes/pki/encryption.json' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 120`,
  );
  expect(
    await run(
      countEncrypted,
      `${migrate('secrets')}; ${migrate('boats')}; sleep 70`,
      countEncrypted,
      'kubectl get storageversionmigrations',
      printConditions('storageversionmigration secrets', '{.type}={.status}: {.message}'),
      printConditions('storageversionmigration boats', '{.type}={.status}: {.message}'),
    ),
  ).toMatchInlineSnapshot(`
    "0
    storageversionmigration.storagemigration.k8s.io/secrets created
    storageversionmigration.storagemigration.k8s.io/boats created
    1
    NAME      RESOURCE   STATUS
    boats     boats      Failed
    secrets   secrets    Succeeded
    Running=False: The migration is running, 1 objects verified migrated
    Succeeded=True: Migration completed
    Failed=True: resource does not exist in discovery
    "
  `);
});

it('rejects removed flags and removed or locked feature gates', { tags: ['nightly'] }, async () => {
  const addFlag = (program: string, flag: string): string =>
    `sudo sed -i '/- ${program}$/a\\    - ${flag}' /etc/kubernetes/manifests/${program}.yaml`;
  const printError = (program: string): string =>
    `kubectl -n kube-system logs ${program}-controlplane | grep -E 'unknown flag|command failed'`;
  const restartKubelet = (flag: string): string =>
    `echo KUBELET_EXTRA_ARGS=${flag} | sudo tee /etc/default/kubelet > /dev/null; sudo systemctl restart kubelet; sleep 2; sudo journalctl -u kubelet | grep -o '"command failed".*' | tail -1`;
  expect(
    await compareReleases(
      addFlag('kube-controller-manager', '--concurrent-service-syncs=2'),
      `${addFlag('kube-scheduler', '--feature-gates=HostnameOverride=false')}; sleep 60`,
      printError('kube-controller-manager'),
      printError('kube-scheduler'),
      restartKubelet('--boot-id-file=/boot-id'),
      restartKubelet('--feature-gates=SidecarContainers=true'),
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    # v1.37
    Error: unknown flag: --concurrent-service-syncs
    E] "command failed" err="cannot set feature gate HostnameOverride to false, feature is locked to true"
    "command failed" err="failed to parse kubelet flag: unknown flag: --boot-id-file"
    "command failed" err="failed to set feature gates from initial flags-based config: unrecognized feature gate: SidecarContainers"
    "
  `);
});

it('warns about the proxy mode', async () => {
  const run = await logIn('1.37');
  const restartWith = (mode: string): string =>
    `kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/ mode: .*/ mode: ${mode}/' | kubectl replace -f - > /dev/null; kubectl -n kube-system delete pod -l k8s-app=kube-proxy > /dev/null; sleep 20; kubectl -n kube-system logs ds/kube-proxy 2> /dev/null`;
  expect(await run(restartWith('iptables'), restartWith('""'), restartWith('ipvs'))).toMatchInlineSnapshot(`
    "I] "Using iptables Proxier"
    E] "No kube-proxy mode specified: defaulting to 'iptables'. Note that in Kubernetes 1.40 the default mode will switch to 'nftables'. If you wish to continue using 'iptables' mode, you must explicitly specify 'mode: iptables' in the kube-proxy config file, or '--proxy-mode iptables' on the kube-proxy command line."
    I] "Using iptables Proxier"
    I] "Using ipvs Proxier"
    E] "The ipvs proxier has been deprecated and will be disabled by default in Kubernetes 1.40 and removed in Kubernetes 1.43. Migrate to the 'nftables' proxier instead."
    "
  `);
});

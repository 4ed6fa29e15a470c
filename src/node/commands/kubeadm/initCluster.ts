// The kubeadm init phases that need the API server: waiting for the control plane, then creating the objects that nodes
// and users rely on.

import { createCipheriv } from 'node:crypto';
import { CobraError } from '#clients/cobra/index.ts';
import { controllerReference } from '#kubernetes/apimachinery/object.ts';
import type { Client } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { findCommandLine } from '#linux/host/index.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { addOns, applyAddOn, type KubeadmAddOn, printAddOn } from './addons.ts';
import { loadKubeconfig, parseCurrentContext } from './client.ts';
import { printDryRunFiles } from './dryRun.ts';
import {
  kubeletDir,
  kubernetesDir,
  pathExists,
  printLines,
  seededRandomBytes,
  tryReadHostFile,
  writeFileWithParents,
} from './host.ts';
import { createOrUpdate, getInitClient, type InitData } from './initData.ts';
import { awaitKubelet, formatElapsed, formatTaint, startKubelet, stopKubelet } from './kubeletService.ts';
import { generateBootstrapToken, getBoolFlag } from './loadConfig.ts';
import { type InitConfiguration, localApiServerUrl } from './phases/configuration.ts';
import {
  bootstrapRules,
  buildClusterInfo,
  buildKubeadmConfigObjects,
  buildKubeletConfigObjects,
  certificateRules,
  clusterInfoRules,
  tokenSecretName,
} from './phases/objects.ts';
import { pollUntil, retryUntilTimeout } from './polling.ts';
import { createOrUpdateTokens, formatJoinCommand } from './tokens.ts';
import type { KubeadmPhase } from './workflow.ts';

const system = 'kube-system';

/** Waits until every control plane component is healthy. */
export function* awaitControlPlane(
  call: CommandCall,
  { localAPIEndpoint, nodeRegistration }: InitConfiguration,
): ShellProgram<void> {
  const { host } = machineOf(call);
  const from = machineOf(call).now();
  const programs = [
    ['kube-apiserver', `${localApiServerUrl(localAPIEndpoint)}/livez`],
    ['kube-controller-manager', 'https://127.0.0.1:10257/healthz'],
    ['kube-scheduler', 'https://127.0.0.1:10259/livez'],
  ] as const;
  printLines(call, '[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s');
  for (const [name, url] of programs) printLines(call, `[control-plane-check] Checking ${name} at ${url}`);

  const isHealthy = (name: string): boolean =>
    findCommandLine(host, name) !== undefined &&
    (name !== 'kube-apiserver' || machineOf(call).connect(localApiServerUrl(localAPIEndpoint)) !== undefined);
  const waiting = new Set<string>(programs.map(([name]) => name));
  yield* pollUntil(call, 240_000, () => {
    for (const name of [...waiting].reverse()) {
      if (!isHealthy(name)) continue;
      waiting.delete(name);
      printLines(call, `[control-plane-check] ${name} is healthy after ${formatElapsed(call, from)}`);
    }
    return waiting.size === 0;
  });

  if (waiting.size === 0) return;
  for (const name of waiting) printLines(call, `[control-plane-check] ${name} is not healthy after 4m0s`);
  call.out.push(formatTroubleshootingHelp(nodeRegistration.criSocket));
  throw new CobraError(
    `failed while waiting for the control plane to start: ${[...waiting].map((name) => `${name} check failed at ${programs.find(([each]) => each === name)?.[1]}`).join(', ')}`,
  );
}

const formatTroubleshootingHelp = (socket: string): string => `
A control plane component may have crashed or exited when started by the container runtime.
To troubleshoot, list all containers using your preferred container runtimes CLI.
Here is one example how you may list all running Kubernetes containers by using crictl:
	- 'crictl --runtime-endpoint ${socket} ps -a | grep kube | grep -v pause'
	Once you have found the failing container, you can inspect its logs with:
	- 'crictl --runtime-endpoint ${socket} logs CONTAINERID'

`;

function* runWaitControlPlanePhase(data: InitData): ShellProgram<void> {
  const { call, config, isDry, directories } = data;
  if (isDry) printDryRunFiles(data, true);
  yield* getInitClient(data);
  printLines(
    call,
    `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${directories.manifests}"`,
  );
  if (isDry)
    return printLines(call, "[dryrun] Would make sure the kubelet returns 'ok' at http://127.0.0.1:10248/healthz");
  yield* awaitKubelet(call);
  yield* awaitControlPlane(call, config);
}

export function uploadClusterConfiguration(
  call: CommandCall,
  client: Client,
  { cluster }: Pick<InitConfiguration, 'cluster'>,
): void {
  printLines(
    call,
    `[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "${system}" Namespace`,
  );
  for (const object of buildKubeadmConfigObjects(cluster)) createOrUpdate(client, object);
}

export function uploadKubeletConfiguration(
  call: CommandCall,
  client: Client,
  { cluster, kubelet }: Pick<InitConfiguration, 'cluster' | 'kubelet'>,
): void {
  printLines(
    call,
    `[kubelet] Creating a ConfigMap "kubelet-config" in namespace ${system} with the configuration for the kubelets in the cluster`,
  );
  // The container runtime endpoint is specific to each node, so the cluster-wide default is empty.
  const text = kubelet && toYaml({ ...kubelet, containerRuntimeEndpoint: kubelet.containerRuntimeEndpoint ?? '' });
  for (const object of buildKubeletConfigObjects(cluster, text)) createOrUpdate(client, object);
}

/** The certificates and keys shared by all control plane nodes. */
export const sharedCertificateFiles = [
  'ca.crt',
  'ca.key',
  'front-proxy-ca.crt',
  'front-proxy-ca.key',
  'sa.pub',
  'sa.key',
  'etcd/ca.crt',
  'etcd/ca.key',
];

/** Encrypts with AES-GCM, with the nonce prepended. */
function encryptAesGcm(text: string, key: string, nonce: Uint8Array): string {
  const cipher = createCipheriv('aes-256-gcm', Buffer.from(key, 'hex'), nonce);
  return Buffer.concat([nonce, cipher.update(text), cipher.final(), cipher.getAuthTag()]).toString('base64');
}

/**
 * Uploads the shared certificates for other control plane nodes. The Secret is owned by a two-hour token and is deleted
 * when that expires.
 */
function* uploadCertificates(data: InitData): ShellProgram<void> {
  const { call, config, flags, directories } = data;
  if (!getBoolFlag(flags, 'upload-certs'))
    return printLines(call, '[upload-certs] Skipping phase. Please see --upload-certs');

  const client = yield* getInitClient(data);
  config.certificateKey ||= Buffer.from(seededRandomBytes(call, 32, 'certificate-key')).toString('hex');
  printLines(call, `[upload-certs] Storing the certificates in Secret "kubeadm-certs" in the "${system}" Namespace`);

  const token = generateBootstrapToken(call, 100);
  createOrUpdateTokens(
    call,
    client,
    [{ token, description: 'Proxy for managing TTL for the kubeadm-certs secret', ttl: '2h0m0s' }],
    true,
  );

  const owner = client.get('secrets', tokenSecretName(token.slice(0, 6)), system);
  const texts = sharedCertificateFiles.map(
    (name) => [name.replace('/', '-'), tryReadHostFile(call, `${directories.certificates}/${name}`) ?? ''] as const,
  );
  const key = config.certificateKey;
  createOrUpdate(client, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'kubeadm-certs', namespace: system, ownerReferences: [controllerReference(owner)] },
    data: Object.fromEntries(
      texts.map(([name, text]) => [name, encryptAesGcm(text, key, seededRandomBytes(call, 12, 'nonce', name))]),
    ),
  } as Json);

  for (const object of certificateRules()) createOrUpdate(client, object);
  if (!flags.bool('skip-certificate-key-print')) printLines(call, '[upload-certs] Using certificate key:', key);
}

const labels = ['node-role.kubernetes.io/control-plane', 'node.kubernetes.io/exclude-from-external-load-balancers'];

/** Labels and taints the Node, retrying because it may not have registered yet. */
export function* markControlPlane(
  call: CommandCall,
  client: Client,
  { name, taints }: InitConfiguration['nodeRegistration'],
): ShellProgram<void> {
  const start = `[mark-control-plane] Marking the node ${name} as control-plane by adding the`;
  printLines(call, `${start} labels: [${labels.join(' ')}]`);
  const wanted = taints ?? [];
  if (wanted.length > 0) printLines(call, `${start} taints [${wanted.map(formatTaint).join(' ')}]`);
  const node = yield* retryUntilTimeout(call, () => client.get('nodes', name), {
    timeoutMs: 60_000,
    formatError: (reason) => `error patching Node "${name}": ${reason}`,
  });
  client.update('nodes', node, (draft) => {
    for (const label of labels) draft.metadata.labels = { ...draft.metadata.labels, [label]: '' };
    const others = (draft.spec.taints ?? []).filter(
      (each: Json) => !wanted.some(({ key, effect }: Json) => key === each.key && effect === each.effect),
    );
    if (wanted.length + others.length > 0) draft.spec.taints = [...wanted, ...others];
  });
}

export function applyBootstrapRbac(call: CommandCall, client: Client): void {
  for (const { description, objects } of bootstrapRules()) {
    printLines(call, `[bootstrap-token] Configured RBAC rules to ${description}`);
    for (const object of objects) createOrUpdate(client, object);
  }
}

function* runBootstrapTokenPhase(data: InitData): ShellProgram<void> {
  const { call, config, flags, directories } = data;
  const client = yield* getInitClient(data);
  const tokens = config.bootstrapTokens.map(({ token }) => token);
  if (!getBoolFlag(flags, 'skip-token-print'))
    printLines(
      call,
      `[bootstrap-token] Using token${tokens.length === 1 ? `: ${tokens[0]}` : `s: [${tokens.join(' ')}]`}`,
    );

  printLines(call, '[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles');
  createOrUpdateTokens(call, client, config.bootstrapTokens, false);
  applyBootstrapRbac(call, client);
  printLines(call, '[bootstrap-token] Creating the "cluster-info" ConfigMap in the "kube-public" namespace');

  const { server, authority = '' } = loadKubeconfig(call, `${directories.kubeconfigs}/admin.conf`);
  createOrUpdate(client, buildClusterInfo(server, authority));
  for (const object of clusterInfoRules()) createOrUpdate(client, object);
}

/** Points kubelet.conf at the client certificate that the kubelet rotates. */
function finalizeKubelet({ call, isDry }: InitData): void {
  const pem = `${kubeletDir}/pki/kubelet-client-current.pem`;
  const path = `${kubernetesDir}/kubelet.conf`;
  if (isDry || !pathExists(call, pem)) return;

  printLines(call, `[kubelet-finalize] Updating "${path}" to point to a rotatable kubelet client certificate and key`);
  const text = tryReadHostFile(call, path) ?? '';
  if (!parseCurrentContext(call, text).server)
    throw new CobraError(`could not load "${path}": open ${path}: no such file or directory`);

  writeFileWithParents(
    call,
    path,
    text
      .replace(/client-certificate(-data)?: .*/, `client-certificate: ${pem}`)
      .replace(/client-key(-data)?: .*/, `client-key: ${pem}`),
  );

  stopKubelet(call);
  startKubelet(call);
}

function* runAddOnPhase(data: InitData, each: KubeadmAddOn): ShellProgram<void> {
  const { call, config, flags } = data;
  if (getBoolFlag(flags, 'print-manifest')) return printAddOn(call, config, each);
  applyAddOn(data, yield* getInitClient(data), config, each);
}

function* printJoinInstructions({ call, config, flags, directories }: InitData): ShellProgram<void> {
  const adminConf = `${directories.kubeconfigs}/admin.conf`;
  const is = (name: string): boolean => getBoolFlag(flags, name);
  for (const { token } of config.bootstrapTokens) {
    const shownToken = is('skip-token-print') ? '<value withheld>' : token;
    const key = is('skip-certificate-key-print') ? '<value withheld>' : (config.certificateKey ?? '');
    const others = config.cluster.controlPlaneEndpoint
      ? `You can now join any number of control-plane nodes ${
          is('upload-certs')
            ? `running the following command on each as root:\n\n  ${formatJoinCommand(call, adminConf, shownToken, key)}\n\nPlease note that the certificate-key gives access to cluster sensitive data, keep it secret!\nAs a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use\n"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.\n\n`
            : `by copying certificate authorities\nand service account keys on each node and then running the following as root:\n\n  ${formatJoinCommand(call, adminConf, shownToken, '')}\n\n`
        }`
      : '';
    call.out.push(`
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i ${adminConf} $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=/etc/kubernetes/admin.conf

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

${others}Then you can join any number of worker nodes by running the following on each as root:

${formatJoinCommand(call, adminConf, shownToken)}
`);
  }
}

export const clusterPhases: readonly KubeadmPhase<InitData>[] = [
  { name: 'wait-control-plane', run: runWaitControlPlanePhase },
  {
    name: 'upload-config/kubeadm',
    run: function* (data) {
      uploadClusterConfiguration(data.call, yield* getInitClient(data), data.config);
    },
  },
  {
    name: 'upload-config/kubelet',
    run: function* (data) {
      uploadKubeletConfiguration(data.call, yield* getInitClient(data), data.config);
    },
  },
  { name: 'upload-certs', run: uploadCertificates },
  {
    name: 'mark-control-plane',
    run: function* (data) {
      yield* markControlPlane(data.call, yield* getInitClient(data), data.config.nodeRegistration);
    },
  },
  { name: 'bootstrap-token', run: runBootstrapTokenPhase },
  { name: 'kubelet-finalize/enable-client-cert-rotation', run: finalizeKubelet },
  ...addOns.map((each) => ({ name: `addon/${each.name}`, run: (data: InitData) => runAddOnPhase(data, each) })),
  { name: 'show-join-command', run: printJoinInstructions },
];

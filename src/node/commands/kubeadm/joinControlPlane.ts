// The additional phases of kubeadm join for a control plane node.
import { createDecipheriv } from 'node:crypto';
import { CobraError } from '#clients/cobra/index.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { mapValues } from '#lib/json.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { createKubeadmClient, loadKubeconfig } from './client.ts';
import { addLearner, connectToEtcdCluster, promoteLearner, waitForEtcdHealth } from './etcdMembers.ts';
import { adminConfPath, pathExists, printLines, writeFileWithParents } from './host.ts';
import { awaitControlPlane, markControlPlane, sharedCertificateFiles } from './initCluster.ts';
import {
  ensureCertificate,
  ensureKubeconfig,
  ensureServiceAccountKeys,
  withCertificatesDir,
  writeEtcdManifest,
  writeManifest,
} from './initFiles.ts';
import { createBootstrapClient, getJoinInitConfiguration, type JoinData } from './joinData.ts';
import { makeDirectory } from './kubeletService.ts';
import { type CertificateSpec, kubeadmCertificates } from './phases/certificates.ts';
import type { InitConfiguration } from './phases/configuration.ts';
import { kubeconfigs } from './phases/kubeconfigs.ts';
import { controlPlaneComponentNames, peerURL } from './phases/manifests.ts';
import { initChecks, pullRequiredImages, runPreflightChecks } from './preflight.ts';
import type { KubeadmPhase } from './workflow.ts';
import { wrapErrors } from './wrapErrors.ts';

const notReady = (reason: string): string => `
One or more conditions for hosting a new control plane instance is not satisfied.

${reason}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.

`;

const secrets = [
  ['ca.crt', 'certificate for CA', 'certificate'],
  ['sa.key', 'key for service account', 'private key'],
  ['front-proxy-ca.crt', 'certificate for front-proxy CA', 'certificate'],
  ['etcd/ca.crt', 'certificate for etcd CA', 'certificate'],
] as const;

/**
 * Returns an error message for missing shared certificates. Without a certificate key, they must be copied to the host
 * manually.
 */
function describeMissingCertificates(call: CommandCall, directory: string): string | undefined {
  const missing = secrets.flatMap(([name, description, what]) => {
    const path = `${directory}/${name}`;
    return pathExists(call, path)
      ? []
      : [
          `failure loading ${description}: couldn't load the ${what} file ${path}: open ${path}: no such file or directory`,
        ];
  });
  return missing.length > 1 ? `[${missing.join(', ')}]` : missing[0];
}

export function* runControlPlaneJoinPreflight(data: JoinData): ShellProgram<void> {
  const { call, own, ignored } = data;
  if (!own.controlPlane) return;

  const config = yield* getJoinInitConfiguration(data);
  const { controlPlaneEndpoint, certificatesDir } = config.cluster;
  if (!controlPlaneEndpoint)
    throw new CobraError(
      notReady(
        "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address",
      ),
    );

  const missing = own.controlPlane.certificateKey ? undefined : describeMissingCertificates(call, certificatesDir);
  if (missing) throw new CobraError(notReady(missing));

  printLines(call, '[preflight] Running pre-flight checks before initializing the new control plane instance');
  yield* runPreflightChecks(call, initChecks(config, true), ignored);
  yield* pullRequiredImages(data, config);
}

/** Decrypts AES-GCM data that starts with the nonce and ends with the authentication tag. */
function decryptAesGcm(data: string, key: string): string {
  const bytes = Buffer.from(data, 'base64');
  try {
    const decipher = createDecipheriv('aes-256-gcm', Buffer.from(key, 'hex'), bytes.subarray(0, 12));
    decipher.setAuthTag(bytes.subarray(-16));
    return Buffer.concat([decipher.update(bytes.subarray(12, -16)), decipher.final()]).toString();
  } catch {
    throw new CobraError(
      'error downloading certs: error decoding secret data with provided key: cipher: message authentication failed',
    );
  }
}

function* downloadCertificates(data: JoinData, { cluster }: InitConfiguration): ShellProgram<void> {
  const { call, own } = data;
  const key = own.controlPlane?.certificateKey;
  if (!key) return;

  printLines(
    call,
    '[download-certs] Downloading the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace',
  );

  const client = yield* createBootstrapClient(data);
  const secret = wrapErrors('error downloading certs: error downloading the secret', () =>
    client.find('secrets', 'kubeadm-certs', 'kube-system'),
  );
  if (!secret) {
    const advice =
      'This Secret might have expired. Please, run `kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one';
    throw new CobraError(
      `error downloading certs: error downloading the secret: Secret "kubeadm-certs" was not found in the "kube-system" Namespace. ${advice}`,
    );
  }

  const texts = mapValues(secret.data ?? {}, (text) => text && decryptAesGcm(text, key));
  printLines(call, `[download-certs] Saving the certificates to the folder: ${goQuote(cluster.certificatesDir)}`);
  for (const name of sharedCertificateFiles) {
    const path = `${cluster.certificatesDir}/${name}`;
    const text = texts[name.replace('/', '-')];
    if (text === undefined)
      throw new CobraError(
        `error downloading certs: the Secret does not include the required certificate or key - name: ${name}, path: ${path}`,
      );
    if (text) writeFileWithParents(call, path, text, name.endsWith('.key') ? 0o600 : 0o644);
  }
}

/** Upstream iterates over a map, so any order is valid. The CAs have already been downloaded. */
const order = ['front-proxy', 'apiserver-etcd', 'etcd/', 'apiserver'];
const sortIndexOf = ({ path }: CertificateSpec): number => order.findIndex((start) => path.startsWith(start));

function makeCertificates(call: CommandCall, config: InitConfiguration): void {
  const directory = config.cluster.certificatesDir;
  printLines(call, `[certs] Using certificateDir folder ${goQuote(directory)}`);
  const wanted = kubeadmCertificates
    .filter(({ authority }) => authority !== undefined)
    .sort((a, b) => sortIndexOf(a) - sortIndexOf(b));
  for (const spec of wanted) ensureCertificate(call, config, spec);
  printLines(call, `[certs] Valid certificates and keys now exist in ${goQuote(directory)}`);
  ensureServiceAccountKeys(call, directory);
}

function makeKubeconfigs({ call, directories }: JoinData, config: InitConfiguration): void {
  printLines(
    call,
    '[kubeconfig] Generating kubeconfig files',
    `[kubeconfig] Using kubeconfig folder "${directories.kubeconfigs}"`,
  );
  for (const spec of kubeconfigs)
    if (!['super-admin', 'kubelet'].includes(spec.phase)) ensureKubeconfig(call, config, spec, directories.kubeconfigs);
}

function makeManifests(data: JoinData, config: InitConfiguration): void {
  const { call, directories } = data;
  printLines(call, `[control-plane] Using manifest folder ${goQuote(directories.manifests)}`);
  for (const program of controlPlaneComponentNames) {
    printLines(call, `[control-plane] Creating static Pod manifest for "${program}"`);
    writeManifest(data, config, program);
  }
}

function* checkEtcd({ call, isDry }: JoinData, { cluster }: InitConfiguration): ShellProgram<void> {
  if (isDry) return printLines(call, '[dryrun] Would check that the etcd cluster is healthy');
  if (cluster.etcd.external) return printLines(call, '[check-etcd] Skipping etcd check in external mode');
  printLines(call, '[check-etcd] Checking that the etcd cluster is healthy');
  yield* waitForEtcdHealth(
    yield* connectToEtcdCluster(
      call,
      createKubeadmClient(call, loadKubeconfig(call, adminConfPath)),
      cluster.certificatesDir,
    ),
  );
}

function dryRunEtcdJoin(data: JoinData, config: InitConfiguration, dataDir: string): void {
  const { call } = data;
  const start = `[control-plane-join] Would ensure that ${goQuote(dataDir)} directory is present`;
  printLines(
    call,
    start,
    `[etcd] Would add etcd member: ${peerURL(config.localAPIEndpoint.advertiseAddress)}`,
    '[etcd] Creating static Pod manifest for "etcd"',
  );
  writeEtcdManifest(data, config);
  printLines(call, '[etcd] Would wait for the new etcd member to join the cluster');
}

function* joinEtcd(data: JoinData, config: InitConfiguration): ShellProgram<void> {
  const { call, isDry } = data;
  const { cluster, localAPIEndpoint, nodeRegistration } = config;
  const { local } = cluster.etcd;
  if (!local) return printLines(call, '[control-plane-join] Using external etcd - no local stacked instance added');
  if (isDry) return dryRunEtcdJoin(data, config, local.dataDir);

  makeDirectory(call, local.dataDir, 0o700);
  const client = createKubeadmClient(call, loadKubeconfig(call, adminConfPath));
  const members = yield* addLearner(
    yield* connectToEtcdCluster(call, client, cluster.certificatesDir),
    nodeRegistration.name,
    localAPIEndpoint,
  );
  printLines(
    call,
    '[etcd] Announced new etcd member joining to the existing etcd cluster',
    '[etcd] Creating static Pod manifest for "etcd"',
  );

  writeEtcdManifest(data, config, members);
  const etcd = yield* connectToEtcdCluster(call, client, cluster.certificatesDir);
  yield* promoteLearner(etcd, localAPIEndpoint);
  printLines(call, '[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s');
  yield* waitForEtcdHealth(etcd);
}

/** Defines a phase that is skipped on worker nodes. */
const controlPlanePhase = (
  name: string,
  run: (data: JoinData, config: InitConfiguration) => ShellProgram<void> | void,
): KubeadmPhase<JoinData> => ({
  name,
  *run(data) {
    const program = data.own.controlPlane && run(data, yield* getJoinInitConfiguration(data));
    if (program) yield* program;
  },
});

export const controlPlanePreparePhases: readonly KubeadmPhase<JoinData>[] = [
  controlPlanePhase('control-plane-prepare/download-certs', (data, config) =>
    downloadCertificates(data, withCertificatesDir(data, config)),
  ),
  controlPlanePhase('control-plane-prepare/certs', (data, config) =>
    makeCertificates(data.call, withCertificatesDir(data, config)),
  ),
  controlPlanePhase('control-plane-prepare/kubeconfig', (data, config) =>
    makeKubeconfigs(data, withCertificatesDir(data, config)),
  ),
  controlPlanePhase('control-plane-prepare/control-plane', makeManifests),
  controlPlanePhase('check-etcd', checkEtcd),
];

export const etcdJoinPhase = controlPlanePhase('etcd-join', joinEtcd);

export const controlPlaneJoinPhases: readonly KubeadmPhase<JoinData>[] = [
  controlPlanePhase('control-plane-join/mark-control-plane', ({ call, isDry }, { nodeRegistration }) =>
    isDry
      ? printLines(call, `[control-plane-join] Would mark node ${nodeRegistration.name} as a control-plane`)
      : markControlPlane(call, createKubeadmClient(call, loadKubeconfig(call, adminConfPath)), nodeRegistration),
  ),
  controlPlanePhase('wait-control-plane', ({ call, isDry }, config) =>
    isDry ? undefined : awaitControlPlane(call, config),
  ),
];

export const formatControlPlaneJoinedMessage = ({ cluster }: InitConfiguration): string => `
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
${cluster.etcd.external ? '' : '* A new etcd member was added to the local/stacked etcd cluster.'}

To start administering your cluster from this node, you need to run the following as a regular user:

	mkdir -p $HOME/.kube
	sudo cp -i ${adminConfPath} $HOME/.kube/config
	sudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.

`;

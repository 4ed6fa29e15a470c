// Upgrades a running control plane by replacing its static Pod manifests, one component at a time.

import { CobraError } from '#clients/cobra/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { renewCertificates } from './certs.ts';
import { kubernetesDir, printLines, seededRandomInt, tryReadHostFile, writeFileWithParents } from './host.ts';
import { writeEtcdManifest, writeManifest } from './initFiles.ts';
import { makeDirectory, removeAll } from './kubeletService.ts';
import { controlPlaneComponentNames, staticPodManifestDirectory } from './phases/manifests.ts';
import { pollUntil } from './polling.ts';
import { listComponentPods, type UpgradeData } from './upgradeData.ts';

const restartTimeoutMs = 300_000;

/** The timestamp that kubeadm uses in backup names, such as `2026-12-18-23-31-18`. */
export const formatBackupTimestamp = (call: CommandCall): string =>
  new Date(machineOf(call).now()).toISOString().slice(0, 19).replace(/[T:]/g, '-');

/** The certificates that each component serves or uses. */
const certificates: Readonly<Record<string, readonly string[]>> = {
  etcd: ['etcd-server', 'etcd-peer', 'etcd-healthcheck-client'],
  'kube-apiserver': ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client', 'apiserver-etcd-client'],
  'kube-controller-manager': ['controller-manager.conf'],
  'kube-scheduler': ['scheduler.conf'],
};

interface UpgradeDirectories {
  fresh: string;
  backup: string;
}

const configHashAnnotation = 'kubernetes.io/config.hash';

/** Lists a component's Pods; empty while the API server is restarting. */
function tryListComponentPods(client: UpgradeData['client'], component: string): KubeObject[] {
  try {
    return listComponentPods(client, component);
  } catch (error) {
    if (error instanceof ApiError || error instanceof CobraError) return [];
    throw error;
  }
}

/** Moves back the manifests of those of the components that have been replaced. */
function rollBackManifests(call: CommandCall, backup: string, components: readonly string[]): void {
  for (const component of components) {
    const text = tryReadHostFile(call, `${backup}/${component}.yaml`);
    if (text === undefined) continue;
    writeFileWithParents(call, `${staticPodManifestDirectory}/${component}.yaml`, text);
    removeAll(call, `${backup}/${component}.yaml`);
  }
  const { environment, hostname } = machineOf(call);
  environment.touch(hostname);
}

function* replaceManifest(
  data: UpgradeData,
  component: string,
  { fresh, backup }: UpgradeDirectories,
  text: string,
): ShellProgram<void> {
  const { call, client, config } = data;
  const path = `${staticPodManifestDirectory}/${component}.yaml`;
  const isSame = tryReadHostFile(call, path) === text;
  const own = (): KubeObject | undefined =>
    tryListComponentPods(client, component).find(({ spec }) => spec.nodeName === config.nodeRegistration.name);
  const before = own()?.metadata.annotations?.[configHashAnnotation];
  printLines(
    call,
    isSame
      ? `[upgrade/staticpods] Restarting the ${component} static pod and backing up its manifest to "${backup}/${component}.yaml"`
      : `[upgrade/staticpods] Moving new manifest to "${path}" and backing up old manifest to "${backup}/${component}.yaml"`,
  );

  writeFileWithParents(call, `${backup}/${component}.yaml`, tryReadHostFile(call, path) ?? '');
  const machine = machineOf(call);
  removeAll(call, path);
  machine.environment.touch(machine.hostname);

  // An unchanged static Pod restarts only after the old one has stopped.
  yield* pollUntil(call, 60_000, () => !Object.values(machine.host.pods).some((pod) => pod.manifest === path));
  removeAll(call, `${fresh}/${component}.yaml`);
  writeFileWithParents(call, path, text);
  machine.environment.touch(machine.hostname);
  printLines(
    call,
    '[upgrade/staticpods] Waiting for the kubelet to restart the component',
    '[upgrade/staticpods] This can take up to 5m0s',
  );

  const isNew = (): boolean => {
    const pod = own();
    return (
      pod?.status?.containerStatuses?.[0]?.state?.running !== undefined &&
      (isSame || pod.metadata.annotations?.[configHashAnnotation] !== before)
    );
  };
  if (!(yield* pollUntil(call, restartTimeoutMs, isNew))) {
    rollBackManifests(call, backup, component === 'etcd' ? [component] : controlPlaneComponentNames);
    throw new CobraError(
      `couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: static Pod hash for component ${component} on Node ${config.nodeRegistration.name} did not change after 5m0s: context deadline exceeded`,
    );
  }

  printLines(
    call,
    `[apiclient] Found ${tryListComponentPods(client, component).length} Pods for label selector component=${component}`,
    `[upgrade/staticpods] Component "${component}" upgraded successfully!`,
  );
}

const renewsCertificates = ({ flags }: UpgradeData): boolean =>
  !flags.has('certificate-renewal') || flags.bool('certificate-renewal');

function* upgradeComponent(
  data: UpgradeData,
  component: string,
  directories: UpgradeDirectories,
  changesServer: boolean,
): ShellProgram<void> {
  const { call, config } = data;
  const text = tryReadHostFile(call, `${directories.fresh}/${component}.yaml`) ?? '';
  printLines(call, `[upgrade/staticpods] Preparing for "${component}" upgrade`);
  if (
    tryReadHostFile(call, `${staticPodManifestDirectory}/${component}.yaml`) === text &&
    !(component === 'etcd' && changesServer)
  ) {
    printLines(call, `[upgrade/staticpods] Current and new manifests of ${component} are equal, skipping upgrade`);
    return;
  }
  if (renewsCertificates(data)) {
    for (const name of certificates[component] ?? []) {
      printLines(call, `[upgrade/staticpods] Renewing ${name} certificate`);
      renewCertificates(call, config, [name]);
    }
  }
  yield* replaceManifest(data, component, directories, text);
}

/** Reads the members from the current etcd manifest, so that the new manifest keeps them. */
function etcdMembers(call: CommandCall): { name: string; peerURL: string }[] {
  const line =
    /--initial-cluster=(\S+)/.exec(tryReadHostFile(call, `${staticPodManifestDirectory}/etcd.yaml`) ?? '')?.[1] ?? '';
  const members = line
    .split(',')
    .map((pair) => ({ name: pair.replace(/=.*$/, ''), peerURL: pair.replace(/^[^=]*=/, '') }));
  return members.length > 1 ? members : [];
}

export function* upgradeControlPlane(data: UpgradeData): ShellProgram<void> {
  const { call, config, flags } = data;
  const { local } = config.cluster.etcd;
  const directory = `${kubernetesDir}/tmp`;
  const stamp = formatBackupTimestamp(call);
  const directories = {
    fresh: `${directory}/kubeadm-upgraded-manifests${1_000_000_000 + seededRandomInt(call, 3_000_000_000, 'manifests')}`,
    backup: `${directory}/kubeadm-backup-manifests-${stamp}`,
  };
  printLines(call, `[upgrade/staticpods] Writing new Static Pod manifests to "${directories.fresh}"`);

  const fresh = { ...data, directories: { ...data.directories, manifests: directories.fresh } };
  for (const program of controlPlaneComponentNames) writeManifest(fresh, config, program);

  const changesServer =
    tryReadHostFile(call, `${directories.fresh}/kube-apiserver.yaml`) !==
    tryReadHostFile(call, `${staticPodManifestDirectory}/kube-apiserver.yaml`);
  if (local && (!flags.has('etcd-upgrade') || flags.bool('etcd-upgrade'))) {
    backUpEtcdData(call, local.dataDir, `${directory}/kubeadm-backup-etcd-${stamp}`);
    writeEtcdManifest(fresh, config, etcdMembers(call));
    yield* upgradeComponent(data, 'etcd', directories, changesServer);
    printLines(call, '[upgrade/etcd] Waiting for etcd to become available');
  }

  for (const program of controlPlaneComponentNames) yield* upgradeComponent(data, program, directories, false);
  if (renewsCertificates(data)) renewCertificates(call, config, ['admin.conf', 'super-admin.conf']);
  removeAll(call, directories.fresh);
}

/** Backs up etcd's data directory before any change. */
function backUpEtcdData(call: CommandCall, from: string, to: string): void {
  const { host } = machineOf(call);
  makeDirectory(call, `${to}/etcd`, 0o700);
  for (const [path, file] of Object.entries(host.files))
    if (path.startsWith(`${from}/`)) host.files[`${to}/etcd${path.slice(from.length)}`] = { ...file };
}

// Creates the hosts of a new cluster and boots the control plane before any object is written to it.

import { unreachableClient } from '#kubernetes/client/connectionRefused.ts';
import { type Instant, type RequeueAt, seededUuid } from '#lib/sim/index.ts';
import { seededHex } from '#lib/sim/seededRandom.ts';
import {
  type HostImage,
  type HostState,
  haproxyConfigPath,
  type InstalledPackage,
  initialUnitFiles,
  recordUnitExit,
  runBootSequence,
  stopUnit,
  unitFilesByPackage,
} from '#linux/host/index.ts';
import { kubernetesImageOf, listRequiredImages, pauseImage } from '#node/commands/kubeadm/phases/images.ts';
import { lookUpImage } from '#node/containers/index.ts';
import { kubelet } from '#node/kubelet/index.ts';
import { baselineRelease, type Release } from '#releases/index.ts';
import { buildProfileInitConfiguration } from './configuration.ts';
import { buildKernelConfigFiles, buildNodeFiles, buildUnpreparedHostFiles, kubernetesAptFiles } from './hostFiles.ts';
import { renderBalancerConfig } from './loadBalancer.ts';
import type { Pki } from './pki.ts';
import { type ClusterProfile, type ProfileNode, releaseOfProfile } from './profile.ts';

/** How long before cluster creation the hosts booted, in milliseconds. */
const bootedBefore = 90_000;

const controlPlanePrograms = (): Record<string, string[]> => ({
  etcd: ['etcd'],
  'kube-apiserver': ['kube-apiserver'],
  'kube-controller-manager': [
    'kube-controller-manager',
    '--cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt',
    '--cluster-signing-key-file=/etc/kubernetes/pki/ca.key',
    '--root-ca-file=/etc/kubernetes/pki/ca.crt',
    '--service-account-private-key-file=/etc/kubernetes/pki/sa.key',
  ],
  'kube-scheduler': ['kube-scheduler'],
});

/** The images that `kubeadm config images pull` leaves on a node. */
function imagesOn(profile: ClusterProfile, node: ProfileNode): HostImage[] {
  const { cluster } = buildProfileInitConfiguration(profile);
  const all = listRequiredImages(cluster, cluster.kubernetesVersion);
  const everywhere = [pauseImage(cluster, cluster.kubernetesVersion), kubernetesImageOf('kube-proxy', cluster)];
  return [...everywhere, ...(node.controlPlane ? all.filter((name) => !everywhere.includes(name)) : [])].flatMap(
    (name) => {
      const image = lookUpImage(name);
      return 'digest' in image
        ? [{ names: [`${image.repository}@${image.digest}`, image.name], bytes: image.bytes }]
        : [];
    },
  );
}

/** The packages from kubeadm's installation guide. kubeadm, kubectl and kubelet are held. */
function packages(release: Release): Record<string, InstalledPackage> {
  const own = { version: `${release.build.gitVersion.slice(1)}-1.1`, held: true as const };
  return {
    containerd: { version: '2.2.0-1~debian.12~bookworm' },
    'cri-tools': { version: release.packages['cri-tools'] },
    kubeadm: { ...own },
    kubectl: { ...own },
    kubelet: { ...own },
    'kubernetes-cni': { version: release.packages['kubernetes-cni'] },
  };
}

/** The state common to all hosts, regardless of installed software. */
function buildCommonHostState(
  profile: ClusterProfile,
  node: Pick<ProfileNode, 'name' | 'address'>,
  now: Instant,
): Omit<HostState, 'files'> {
  const machineID = seededHex('machine', node.name, node.address).slice(0, 32);
  return {
    name: node.name,
    release: releaseOfProfile(profile).name,
    facts: {
      ...profile.machines,
      pods: '110',
      address: node.address,
      architecture: 'amd64',
      containerRuntimeVersion: 'containerd://2.2.0',
      machineID,
      systemUUID: machineID,
      bootID: seededUuid(machineID, 'boot'),
    },
    units: {},
    images: [],
    pods: {},
    packages: {},
    processes: {},
    bootedAt: now - bootedBefore,
    runtime: 'containerd',
  };
}

const createBalancerHost = (
  profile: ClusterProfile,
  node: Pick<ProfileNode, 'name' | 'address'>,
  now: Instant,
): HostState => {
  const otherHost = createBlankHost(profile, node, now);
  const files = {
    ...otherHost.files,
    ...unitFilesByPackage.haproxy,
    [haproxyConfigPath]: { text: renderBalancerConfig(profile), mode: 0o644, owner: 'root' },
  };
  return { ...otherHost, files, packages: { haproxy: { version: '2.6.12-1+deb12u2' } } };
};

const createBlankHost = (
  profile: ClusterProfile,
  node: Pick<ProfileNode, 'name' | 'address'>,
  now: Instant,
): HostState => ({
  ...buildCommonHostState(profile, node, now),
  files: { ...buildUnpreparedHostFiles(node.name), ...initialUnitFiles(false) },
  gone: kubernetesAptFiles,
});

function otherHost(profile: ClusterProfile, node: ProfileNode, pki: Pki, now: Instant): HostState {
  // A bare control plane runs as host processes, so the kubelet has no static Pods to start.
  const hollow = profile.controlPlane === 'processes';
  return {
    ...buildCommonHostState(profile, node, now),
    files: { ...buildNodeFiles(profile, node, pki, now), ...initialUnitFiles(true) },
    images: hollow ? [] : imagesOn(profile, node),
    packages: packages(releaseOfProfile(profile)),
    processes: hollow && node.controlPlane ? controlPlanePrograms() : {},
    runtime: hollow ? 'hollow' : 'containerd',
  };
}

/** Runs a host's kubelet without an API server so that it starts its static Pods, as during `kubeadm init`. */
function boot(host: HostState, seed: string, now: Instant): void {
  const component = kubelet(host);
  let at = host.bootedAt;
  while (at < now) {
    const requeueAt = component.reconcile('@host', { now: at, client: unreachableClient, seed }) as RequeueAt;
    at = Math.min(Math.max(requeueAt ?? now, at + 1), now);
  }
}

/** Migrates a host saved by an older version of cka-lab by adding its missing unit files and kernel state. */
export function migrateLegacyHost(host: HostState, inCluster = true): void {
  const { units } = host;
  host.files = { ...initialUnitFiles(inCluster), ...(inCluster ? buildKernelConfigFiles() : {}), ...host.files };
  host.packages ??= inCluster ? packages(baselineRelease) : {};
  runBootSequence(host, host.bootedAt);
  for (const [name, unit] of Object.entries(units)) if (unit.active !== 'active') stopUnit(host, name, unit.since);
}

export function createHosts(profile: ClusterProfile, pki: Pki, now: Instant): HostState[] {
  const { balancer } = profile;
  const blank = [
    ...(balancer ? [createBalancerHost(profile, balancer, now)] : []),
    ...(profile.blank ?? []).map((node) => createBlankHost(profile, node, now)),
  ];
  for (const host of blank) runBootSequence(host, host.bootedAt);
  const nodes = profile.nodes.map((node) => {
    const host = otherHost(profile, node, pki, now);
    runBootSequence(host, host.bootedAt);
    host.reportedStart = host.bootedAt;
    // Until the node joins, the kubelet finds no configuration, exits and is restarted.
    if (profile.joinedLater && !node.controlPlane) recordUnitExit(host, 'kubelet', now, { code: 1, logLines: [] });
    if (profile.controlPlane === 'static pods' && node.controlPlane) boot(host, 'boot', now);
    return host;
  });
  return [...nodes, ...blank];
}

// Profiles describe clusters as data: the initial objects in etcd, the files on the hosts, and the programs that run
// there.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { builtInResources, formatGroupResource } from '#kubernetes/apis/resources.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { HostState } from '#linux/host/index.ts';
import type { Release } from '#releases/index.ts';
import { buildAddonObjects } from './addonObjects.ts';
import { bootstrapObjects, buildApiServerObjects, buildNodeObject } from './bootstrapObjects.ts';
import { createHosts } from './hosts.ts';
import { buildControllerAccounts, kubeadmObjects } from './kubeadmObjects.ts';
import { type Hostnames, type ProfileName, profiles, resolveProfile } from './names.ts';
import { createPki, type Pki } from './pki.ts';
import { type ClusterProfile, releaseOfProfile } from './profile.ts';
import { findRunningInstance, getProgramCommandLine } from './programs.ts';

export {
  addUserFiles,
  createBaseHost,
  createBastionHost,
  equipTaskHost,
  pointBastionAt,
  renameBaseHost,
} from './base.ts';
export { migrateLegacyHost } from './hosts.ts';
export type { Hostnames, ProfileName } from './names.ts';
export type { Pki } from './pki.ts';
export type { ControlPlaneProgram } from './profile.ts';
export { isRunning } from './programs.ts';

/**
 * The age of a cluster when the user first sees it, in milliseconds. Events expire after an hour, so a cluster without
 * a Pod network is younger and its Events still explain the problem.
 */
export const initialClusterAge = (name: ProfileName): number => (profiles[name].hasNoNetwork ? 25 : 75) * 60_000;

/** Creates the certificates and keys. `names` is given for a cluster whose hosts were renamed. */
export function createProfilePki(
  seed: string,
  now: Instant,
  name: ProfileName = 'standard',
  names: Hostnames = {},
): Pki {
  const profile: ClusterProfile = profiles[name];
  const rename = <Host extends { name: string }>(host: Host): Host => ({
    ...host,
    name: names[host.name] ?? host.name,
  });
  const { nodes, blank = [], certSANs } = profile;
  return createPki(
    {
      ...profile,
      nodes: nodes.map(rename),
      blank: blank.map(rename),
      certSANs: certSANs.map((san) => names[san] ?? san),
    },
    seed,
    now,
  );
}

export const createProfileHosts = (profile: ProfileName, selected: Release, pki: Pki, now: Instant): HostState[] =>
  createHosts(resolveProfile(profile, selected), pki, now);

export interface InitialObject {
  resource: string;
  object: KubeObject;
  /** The field managers recorded for the object and for its status. */
  manager: string;
  statusManager: string;
}

/**
 * Returns the field manager of a bootstrap object: usually kube-apiserver, but API Priority and Fairness has a separate
 * one and a Lease is managed by its holder.
 */
function bootstrapFieldManager({ apiVersion, metadata, spec }: KubeObject): string {
  if (apiVersion.startsWith('flowcontrol.')) return 'api-priority-and-fairness-config-producer-v1';
  return spec?.leaseDurationSeconds === undefined ? 'kube-apiserver' : metadata.name;
}

/** Adjusts the profile and its CAs to the flags of the running API server. */
function applyApiServerFlags(profile: ClusterProfile, pki: Pki, hosts: readonly HostState[]): [ClusterProfile, Pki] {
  const running = findRunningInstance('kube-apiserver', hosts);
  if (!running) return [profile, pki];
  const { name, facts } = running.host;
  const flags = getProgramCommandLine<'kube-apiserver'>(running);
  const frontProxy = '/etc/kubernetes/pki/front-proxy-ca.crt';
  return [
    {
      ...profile,
      nodes: [{ podCIDR: '', controlPlane: true, name, address: flags.text('advertise-address') ?? facts.address }],
      serviceCIDR: flags.text('service-cluster-ip-range') ?? profile.serviceCIDR,
    },
    {
      ...pki,
      ca: flags.file('client-ca-file') ?? pki.ca,
      files: { ...pki.files, [frontProxy]: flags.file('requestheader-client-ca-file') ?? pki.files[frontProxy] ?? '' },
    },
  ];
}

/** The objects that the control plane creates when etcd is empty, in a valid creation order. */
export function controlPlaneInitialObjects(
  name: ProfileName,
  pki: Pki,
  now: Instant,
  release: Release,
  hosts: readonly HostState[] = [],
): InitialObject[] {
  const objects = buildApiServerObjects(...applyApiServerFlags(profiles[name], pki, hosts), now, release);
  return withResources(objects.map((object) => ({ object, manager: bootstrapFieldManager(object) })));
}

/** All initial objects of the cluster, in a valid creation order. An object that has a status is created with it. */
export function buildInitialObjects(name: ProfileName, selected: Release, pki: Pki, now: Instant): InitialObject[] {
  const profile = resolveProfile(name, selected);
  if (profile.nodes.length === 0) return [];
  const installed = [
    ...profile.nodes.map(buildNodeObject),
    ...(profile.controlPlane === 'static pods' ? kubeadmObjects(profile, pki, now) : []),
    ...buildAddonObjects(profile),
  ];
  return [
    ...controlPlaneInitialObjects(name, pki, now, releaseOfProfile(profile)),
    ...withResources(installed.map((object) => ({ object, manager: 'kubeadm' }))),
  ];
}

/** The objects that every API server of a release creates for itself. */
export const apiServerInitialObjects = (now: Instant, release: Release): InitialObject[] =>
  withResources(bootstrapObjects(now, release).map((object) => ({ object, manager: bootstrapFieldManager(object) })));

/** The ServiceAccounts that kube-controller-manager creates for its controllers. */
export const controllerManagerInitialObjects = (release: Release): InitialObject[] =>
  withResources(buildControllerAccounts(release).map((object) => ({ object, manager: 'kube-controller-manager' })));

function withResources(objects: readonly Pick<InitialObject, 'object' | 'manager'>[]): InitialObject[] {
  const resources = new Map(
    builtInResources.map((info) => [
      `${info.group ? `${info.group}/` : ''}${info.version} ${info.kind}`,
      formatGroupResource(info),
    ]),
  );
  for (const { object } of objects.filter((each) => each.object.kind === 'CustomResourceDefinition')) {
    const { group, names, versions } = object.spec;
    for (const { name } of versions) resources.set(`${group}/${name} ${names.kind}`, object.metadata.name);
  }
  return objects.flatMap(({ object, manager }) => {
    const resource = resources.get(`${object.apiVersion} ${object.kind}`);
    return resource ? [{ resource, object, manager, statusManager: manager.replace('producer', 'consumer') }] : [];
  });
}

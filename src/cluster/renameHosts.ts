// Renames the hosts of a new cluster, as if it had been created with the new names. Creating a cluster takes seconds,
// whereas a prebuilt one is renamed in milliseconds.

import { escapeRegExp } from '#lib/strings.ts';
import { staticPodManifestDirectory } from '#node/commands/kubeadm/phases/manifests.ts';
import { computeStaticPodHash } from '#node/kubelet/manifest.ts';
import { apiServerIdentityName } from './apiServers.ts';
import { createProfilePki, type Hostnames } from './profiles/index.ts';
import type { ClusterState } from './state.ts';

const pemBlock = /-----BEGIN [A-Z ]+-----[^-]+-----END [A-Z ]+-----/g;

/** PEM blocks, base64-encoded PEM and JSON Web Tokens can contain a short hostname by chance. */
const encodedData = [pemBlock.source, 'LS0tLS1CRUdJTi[\\w+/=]+', 'eyJ[\\w.-]+'];

/** The certificates that name a host. Those of the first control plane node are stored at their usual paths. */
const hostCertificatePath = /^\/nodes\/|\/(?:apiserver|etcd\/server|etcd\/peer)\.crt$/;

type Replacement = readonly [before: string, after: string];

/** Returns a function that replaces whole hostnames in a string, and the given hashes and PEM blocks. */
function createReplacer(names: Hostnames, derived: readonly Replacement[] = []): (text: string) => string {
  const replacements = new Map([...Object.entries(names), ...derived]);
  const hashes = derived.map(([before]) => before).filter((before) => /^[\w-]+$/.test(before));
  const anyName = Object.keys(names).map(escapeRegExp).join('|');
  // In a script or in embedded JSON, a name can follow an escape sequence such as \n.
  const hostname = `(?<=^|[^A-Za-z0-9]|\\\\[nt])(?:${anyName})(?![A-Za-z0-9])`;
  const pattern = new RegExp([...encodedData, ...hashes, hostname].join('|'), 'g');
  // Most strings contain nothing to replace, and a pattern without a lookbehind finds that out much faster.
  const candidate = new RegExp(['-----BEGIN', ...hashes, anyName].join('|'));
  return (text) => (candidate.test(text) ? text.replace(pattern, (found) => replacements.get(found) ?? found) : text);
}

/** Replaces all strings and keys of a JSON value. Unchanged objects are reused, and shared objects stay shared. */
function mapStrings<Value>(root: Value, replace: (text: string) => string): Value {
  const results = new Map<unknown, unknown>();
  const mapObject = (value: object): object => {
    const isArray = Array.isArray(value);
    const isChanged = (item: unknown): boolean => visit(item) !== item;
    if (!Object.values(value).some(isChanged) && (isArray || !Object.keys(value).some(isChanged))) return value;
    if (isArray) return value.map(visit);
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [visit(key), visit(item)]));
  };
  const visit = (value: unknown): unknown => {
    if (typeof value !== 'string' && (typeof value !== 'object' || value === null)) return value;
    return results.getOrInsertComputed(value, () => (typeof value === 'string' ? replace(value) : mapObject(value)));
  };
  return visit(root) as Value;
}

/** Replaces the hostnames in all strings and keys of a JSON value. */
export const replaceHostnames = <Value>(value: Value, names: Hostnames): Value =>
  mapStrings(value, createReplacer(names));

/** Pairs each certificate and key that belongs to a host with the one that is issued for its new name. */
function reissueCertificates({ pki, seed, profile, hosts, sim }: ClusterState, names: Hostnames): Replacement[] {
  const rename = createReplacer(names);
  const { files } = createProfilePki(seed, hosts[0]?.bootedAt ?? sim.now, profile, names);
  return Object.entries(pki.files)
    .filter(([path]) => hostCertificatePath.test(path))
    .flatMap(([path, text]) => {
      const reissued = files[rename(path)]?.match(pemBlock) ?? [];
      return (text.match(pemBlock) ?? []).map((block, i): Replacement => [block, reissued[i] ?? block]);
    });
}

/** Recomputes the hashes of hostnames. With an outdated static Pod hash, the kubelet would restart the Pod. */
function recomputeHashes({ hosts }: ClusterState, names: Hostnames): Replacement[] {
  const rename = createReplacer(names);
  return hosts.flatMap(({ name, files }): Replacement[] => [
    [apiServerIdentityName(name), apiServerIdentityName(rename(name))],
    ...Object.entries(files)
      .filter(([path]) => path.startsWith(`${staticPodManifestDirectory}/`))
      .map(
        ([path, { text }]): Replacement => [
          computeStaticPodHash(name, path, text),
          computeStaticPodHash(rename(name), path, rename(text)),
        ],
      ),
  ]);
}

/**
 * `state` must be unchanged since it was created from its profile, because only the initial certificates are reissued.
 * The result shares objects with it.
 */
export function renameHosts(state: ClusterState, names: Hostnames): ClusterState {
  const derived = [...reissueCertificates(state, names), ...recomputeHashes(state, names)];
  return { ...mapStrings(state, createReplacer(names, derived)), hostnames: names };
}

// A cluster's certificates and keys in kubeadm's layout. RSA keys are pregenerated because generation is slow; they
// protect no real secrets.

import { getOwn } from '#lib/json.ts';
import { ecKeyPair, type KeyPair, rsaKeyPair } from '#lib/pki/x509.ts';
import { type Instant, seededBytes } from '#lib/sim/index.ts';
import {
  type CertificateAndKey,
  type CertificateKeyMaterial,
  clientUsages,
  computeValidityPeriod,
  createSelfSignedCa,
  createSignedCertificate,
  kubeadmCertificates,
} from '#node/commands/kubeadm/phases/certificates.ts';
import { kubeconfigs } from '#node/commands/kubeadm/phases/kubeconfigs.ts';
import { generateServingCertificate } from '#node/kubelet/rootDirectory.ts';
import { buildProfileInitConfiguration, controlPlanesOf } from './configuration.ts';
import rsaKeys from './facts/keys.json' with { type: 'json' };
import type { ClusterProfile } from './profile.ts';

export interface Pki {
  ca: string;
  caKey: string;
  serviceAccountKey: string;
  serviceAccountPublicKey: string;
  issuer: string;
  /**
   * File contents by host path. Per-node files are under `/nodes/<name>.pem` and `/nodes/<name>/...`, such as the
   * certificates of additional control plane nodes.
   */
  files: Record<string, string>;
}

/** Issues the certificates of one cluster. */
class Issuer {
  constructor(
    private readonly seed: string,
    private readonly now: Instant,
  ) {}

  /** Returns the pregenerated RSA key for `name`, or else an elliptic curve key like those that kubelets generate. */
  keys(name: string): KeyPair {
    const known = getOwn<string>(rsaKeys, name);
    return known ? rsaKeyPair(known) : ecKeyPair(seededBytes(32, this.seed, 'key', name));
  }

  serial(name: string): bigint {
    return BigInt.asUintN(63, Buffer.from(seededBytes(8, this.seed, 'serial', name)).readBigUInt64BE()) + 1n;
  }

  fresh(path: string): CertificateKeyMaterial {
    return { keys: this.keys(path.replace(/^\/etc\/kubernetes\/(pki\/)?/, '')), serial: this.serial(path) };
  }

  /** A kubelet's default serving certificate, signed by a CA that the kubelet creates only for this purpose. */
  serving(node: string): Record<string, string> {
    const { authority, own } = generateServingCertificate(node, this.now, this.fresh('kubelet'));
    return {
      [`/nodes/${node}/kubelet.crt`]: own.certificate,
      [`/nodes/${node}/kubelet-ca.crt`]: authority.certificate,
      [`/nodes/${node}/kubelet.key`]: own.key,
    };
  }
}

const directory = '/etc/kubernetes/pki';
/** Certificates issued separately for each control plane node. The others are shared. */
const perNodeCertificates = ['apiserver', 'etcd/server', 'etcd/peer'];

/** Creates the key pair that signs ServiceAccount tokens, and adds it to `files`. */
function createServiceAccountKeys(issue: Issuer, files: Record<string, string>): KeyPair {
  const keys = issue.keys('sa');
  files[`${directory}/sa.key`] = keys.privateKey;
  files[`${directory}/sa.pub`] = keys.publicKey;
  return keys;
}

export function createPki(profile: ClusterProfile, seed: string, now: Instant): Pki {
  const issue = new Issuer(seed, now);
  const config = buildProfileInitConfiguration(profile);
  const files: Record<string, string> = {};
  const issued = new Map<string, CertificateAndKey>();
  const storeIdentity = (path: string, { certificate, key }: CertificateAndKey): void => {
    files[`${path}.crt`] = certificate;
    files[`${path}.key`] = key;
  };
  for (const spec of kubeadmCertificates) {
    const path = `${directory}/${spec.path}`;
    const by = spec.authority === undefined ? undefined : issued.get(spec.authority);
    const dates = computeValidityPeriod(spec, config.cluster, now);
    const identity = by
      ? createSignedCertificate(by, spec.subjectFor(config), issue.fresh(path), dates)
      : createSelfSignedCa(spec.subjectFor(config), issue.fresh(path), dates);
    issued.set(spec.path, identity);
    storeIdentity(path, identity);
  }

  const ca = issued.get('ca') as CertificateAndKey;
  const dates = computeValidityPeriod({ authority: 'ca' }, config.cluster, now);
  const client = (name: string, CN: string, O: readonly string[]): CertificateAndKey =>
    createSignedCertificate(ca, { CN, O, usages: clientUsages }, issue.fresh(name), dates);
  for (const { file, user, groups, phase } of kubeconfigs) {
    if (phase === 'kubelet') continue;
    const path = `/etc/kubernetes/${file}`;
    storeIdentity(path, client(path, user(config), phase === 'admin' ? [profile.adminGroup] : groups));
  }

  for (const node of controlPlanesOf(profile).slice(1)) {
    const own = buildProfileInitConfiguration(profile, node);
    for (const spec of kubeadmCertificates.filter(({ path }) => perNodeCertificates.includes(path))) {
      const path = `${directory}/${spec.path}`;
      const fresh = { ...issue.fresh(path), serial: issue.serial(node.name + path) };
      storeIdentity(
        `/nodes/${node.name}${path}`,
        createSignedCertificate(
          issued.get(spec.authority ?? '') as CertificateAndKey,
          spec.subjectFor(own),
          fresh,
          dates,
        ),
      );
    }
  }

  for (const { name } of profile.nodes) {
    const { certificate, key } = client(`kubelet/${name}`, `system:node:${name}`, ['system:nodes']);
    files[`/nodes/${name}.pem`] = certificate + key;
    Object.assign(files, issue.serving(name));
  }

  const serviceAccounts = createServiceAccountKeys(issue, files);
  return {
    ca: ca.certificate,
    caKey: ca.key,
    serviceAccountKey: serviceAccounts.privateKey,
    serviceAccountPublicKey: serviceAccounts.publicKey,
    issuer: 'https://kubernetes.default.svc.cluster.local',
    files,
  };
}

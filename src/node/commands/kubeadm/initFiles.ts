// The kubeadm init phases that write files: certificates, kubeconfigs and control plane manifests.

import { CobraError } from '#clients/cobra/index.ts';
import { formatKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { findSignatureError } from '#lib/pki/certificateVerification.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { parseCurrentContext } from './client.ts';
import { printDryRunFile } from './dryRun.ts';
import {
  getInstalledVersion,
  kubernetesDir,
  logKlogWarning,
  pathExists,
  printLines,
  tryReadHostFile,
  writeFileWithParents,
} from './host.ts';
import type { InitData } from './initData.ts';
import { makeDirectory } from './kubeletService.ts';
import { getStringFlag } from './loadConfig.ts';
import {
  type CertificateSpec,
  clientUsages,
  computeValidityPeriod,
  createSelfSignedCa,
  kubeadmCertificates,
} from './phases/certificates.ts';
import type { InitConfiguration } from './phases/configuration.ts';
import { type KubeadmKubeconfigSpec, kubeconfigServerUrlOf, kubeconfigs } from './phases/kubeconfigs.ts';
import {
  buildControlPlaneManifest,
  buildEtcdManifest,
  type ControlPlaneComponentName,
  controlPlaneComponentNames,
  staticPodManifestDirectory,
} from './phases/manifests.ts';
import {
  certificateOrKeyExists,
  checkValidityPeriod,
  generateKeysAndSerial,
  generateSeededKeyPair,
  issueKubeadmCertificate,
  loadCertificateAuthority,
  loadKubeconfigCa,
  loadPkiCertificate,
  writeCertificateAndKey,
} from './pki.ts';
import type { KubeadmPhase } from './workflow.ts';
import { wrapErrors } from './wrapErrors.ts';
import type { KubeadmWriteContext } from './writeContext.ts';

const nameOfAuthority = (path: string): string => kubeadmCertificates.find((each) => each.path === path)?.name ?? path;

/** Returns whether an existing certificate is reused. Only an invalid signature is an error. */
function reuseExistingCertificate(call: CommandCall, directory: string, spec: CertificateSpec): boolean {
  const { name, path, authority } = spec;
  // kubeadm never overwrites a key, so one without its certificate is an error.
  if (!certificateOrKeyExists(call, directory, path)) return false;

  const known = wrapErrors(
    authority === undefined
      ? `failure loading ${path} certificate: failed to load certificate`
      : `failed to write or validate certificate ${goQuote(name)}: failure loading ${path} certificate`,
    () => loadPkiCertificate(call, directory, path),
  );
  checkValidityPeriod(call, path, parseCertificate(known));
  if (authority === undefined) {
    printLines(
      call,
      `[certs] Using existing ${path} ${pathExists(call, `${directory}/${path}.key`) ? '' : 'keyless '}certificate authority`,
    );
    return true;
  }

  const reason = findSignatureError(known, loadPkiCertificate(call, directory, authority));
  if (reason) throw new CobraError(`[certs] certificate ${path} not signed by CA certificate ${authority}: ${reason}`);

  printLines(call, `[certs] Using existing ${path} certificate and key on disk`);
  return true;
}

export function ensureCertificate(call: CommandCall, config: InitConfiguration, spec: CertificateSpec): void {
  const { cluster } = config;
  const { path, authority } = spec;
  const directory = cluster.certificatesDir;
  if (cluster.etcd.external && path.startsWith('etcd/'))
    return void printLines(
      call,
      `[certs] External etcd mode: Skipping ${path} certificate${authority === undefined ? ' authority' : ''} generation`,
    );

  if (reuseExistingCertificate(call, directory, spec)) return;
  const subject = spec.subjectFor(config);
  const created =
    authority === undefined
      ? createSelfSignedCa(
          subject,
          generateKeysAndSerial(call, path),
          computeValidityPeriod(spec, cluster, machineOf(call).now()),
        )
      : wrapErrors(`couldn't load CA certificate ${nameOfAuthority(authority)}`, () =>
          issueKubeadmCertificate(call, loadCertificateAuthority(call, directory, authority), subject, cluster, path),
        );
  printLines(call, `[certs] Generating "${path}" certificate and key`);
  writeCertificateAndKey(call, directory, path, created);
  if (subject.usages.includes('server auth'))
    printLines(
      call,
      `[certs] ${path} serving cert is signed for DNS names [${subject.dnsNames?.join(' ')}] and IPs [${subject.ips?.join(' ')}]`,
    );
}

export function ensureServiceAccountKeys(call: CommandCall, directory: string): void {
  if (pathExists(call, `${directory}/sa.key`)) return void printLines(call, '[certs] Using the existing "sa" key');
  const { privateKey, publicKey } = generateSeededKeyPair(call, 'sa');
  printLines(call, '[certs] Generating "sa" key and public key');
  writeFileWithParents(call, `${directory}/sa.key`, privateKey);
  writeFileWithParents(call, `${directory}/sa.pub`, publicKey);
}

/** Returns whether an existing kubeconfig is reused. It must trust the same CA. */
function reuseExistingKubeconfig(call: CommandCall, path: string, server: string, authority: string): boolean {
  const text = tryReadHostFile(call, path);
  if (text === undefined) return false;
  const known = parseCurrentContext(call, text);
  if (known.authority?.trim() !== authority.trim()) {
    throw new CobraError(
      `a kubeconfig file ${goQuote(path)} exists but does not contain a trusted CA in its current context's cluster. Total CA certificates found: ${known.authority ? 1 : 0}`,
    );
  }
  if (known.server !== server)
    logKlogWarning(
      call,
      'kubeconfig.go:291',
      `a kubeconfig file ${goQuote(path)} exists already but has an unexpected API Server URL: expected: ${server}, got: ${known.server}`,
    );
  printLines(call, `[kubeconfig] Using existing kubeconfig file: ${goQuote(path)}`);
  return true;
}

export function ensureKubeconfig(
  call: CommandCall,
  config: InitConfiguration,
  spec: KubeadmKubeconfigSpec,
  directory = kubernetesDir,
): void {
  const { cluster } = config;
  const authority = loadKubeconfigCa(call, cluster.certificatesDir);
  const server = kubeconfigServerUrlOf(spec, config);
  const path = `${directory}/${spec.file}`;
  if (reuseExistingKubeconfig(call, path, server, authority.certificate)) return;

  const user = spec.user(config);
  const credential = issueKubeadmCertificate(
    call,
    authority,
    { CN: user, O: spec.groups, usages: clientUsages },
    cluster,
    spec.file,
  );
  printLines(call, `[kubeconfig] Writing "${spec.file}" kubeconfig file`);
  writeFileWithParents(
    call,
    path,
    formatKubeconfig({ server, authority: authority.certificate, cluster: cluster.clusterName, user, credential }),
  );
}

const kubeconfigDirOf = ({ flags, directories }: InitData): string =>
  getStringFlag(flags, 'kubeconfig-dir') || directories.kubeconfigs;

export function writeManifest(
  { call, directories, patches }: KubeadmWriteContext,
  config: InitConfiguration,
  program: ControlPlaneComponentName,
): void {
  const pod = patches.apply(
    program,
    buildControlPlaneManifest(program, config, (path) => pathExists(call, path)),
  );
  writeFileWithParents(call, `${directories.manifests}/${program}.yaml`, toYaml(pod));
}

/** `members` lists the existing members of the etcd cluster. */
export function writeEtcdManifest(
  { call, directories, patches, isDry }: KubeadmWriteContext,
  config: InitConfiguration,
  members?: Parameters<typeof buildEtcdManifest>[2],
): void {
  const path = `${directories.manifests}/etcd.yaml`;
  writeFileWithParents(
    call,
    path,
    toYaml(patches.apply('etcd', buildEtcdManifest(config, getInstalledVersion(call), members))),
  );
  if (isDry) printDryRunFile(call, path, `${staticPodManifestDirectory}/etcd.yaml`);
}

function writeEtcd(data: InitData): void {
  const { call, config, isDry, directories } = data;
  const { local } = config.cluster.etcd;
  if (!local) return;
  if (isDry) printLines(call, `[etcd] Would ensure that ${goQuote(local.dataDir)} directory is present`);
  else makeDirectory(call, local.dataDir, 0o700);
  printLines(call, `[etcd] Creating static Pod manifest for local etcd in ${goQuote(directories.manifests)}`);
  writeEtcdManifest(data, config);
}

/**
 * Returns the configuration with the directory that certificates are written to. A dry run uses a temporary one, seeded
 * with copies of the existing certificates.
 */
export function withCertificatesDir(
  { call, isDry, directories }: KubeadmWriteContext,
  config: InitConfiguration,
): InitConfiguration {
  if (!isDry) return config;
  const { certificatesDir } = config.cluster;
  for (const name of kubeadmCertificates.flatMap(({ path }) => [`${path}.crt`, `${path}.key`])) {
    const text = pathExists(call, `${directories.certificates}/${name}`)
      ? undefined
      : tryReadHostFile(call, `${certificatesDir}/${name}`);
    if (text !== undefined) writeFileWithParents(call, `${directories.certificates}/${name}`, text);
  }
  return { ...config, cluster: { ...config.cluster, certificatesDir: directories.certificates } };
}

export const filePhases: readonly KubeadmPhase<InitData>[] = [
  {
    name: 'certs',
    run: ({ call, directories }) =>
      printLines(call, `[certs] Using certificateDir folder ${goQuote(directories.certificates)}`),
  },
  ...kubeadmCertificates.map((spec) => ({
    name: `certs/${spec.name}`,
    run: (data: InitData) => ensureCertificate(data.call, withCertificatesDir(data, data.config), spec),
  })),
  {
    name: 'certs/sa',
    run: ({ call, directories, isExternal }) =>
      isExternal
        ? printLines(call, '[certs] Using existing sa keys')
        : ensureServiceAccountKeys(call, directories.certificates),
  },
  {
    name: 'kubeconfig',
    run: (data) => printLines(data.call, `[kubeconfig] Using kubeconfig folder ${goQuote(kubeconfigDirOf(data))}`),
  },
  ...kubeconfigs.map((spec) => ({
    name: `kubeconfig/${spec.phase}`,
    run(data: InitData) {
      const { call, config, isExternal } = data;
      if (isExternal) printLines(call, `[kubeconfig] External CA mode: Using user provided ${spec.file}`);
      else ensureKubeconfig(call, withCertificatesDir(data, config), spec, kubeconfigDirOf(data));
    },
  })),
  { name: 'etcd/local', run: writeEtcd },
  {
    name: 'control-plane',
    run: ({ call, directories }) =>
      printLines(call, `[control-plane] Using manifest folder ${goQuote(directories.manifests)}`),
  },
  ...controlPlaneComponentNames.map((program) => ({
    name: `control-plane/${program.replace(/^kube-/, '')}`,
    run(data: InitData) {
      printLines(data.call, `[control-plane] Creating static Pod manifest for "${program}"`);
      writeManifest(data, data.config, program);
    },
  })),
];

// kubeadm certs: checks the expiration of control plane certificates and renews them.

import { type CobraAction, type CobraContext, CobraError } from '#clients/cobra/index.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { formatKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import { checkCertificates } from '#kubernetes/componentconfig/pem.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { shortMonthNames } from '#lib/formats/calendar.ts';
import { humanDuration } from '#lib/go/duration.ts';
import { byCodePoint } from '#lib/go/goFormat.ts';
import { type Json, parseTime } from '#lib/json.ts';
import {
  allowsClientAuth,
  allowsServerAuth,
  type Certificate,
  createCertificateRequest,
  type KeyUsage,
  parseCertificate,
} from '#lib/pki/x509.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { createKubeadmClient, loadKubeconfig, parseCurrentContext } from './client.ts';
import { fetchInitConfiguration, fetchInitConfigurationQuietly, isControlPlane } from './fetchConfig.ts';
import {
  adminConfPath,
  filesOf,
  getInstalledVersion,
  kubernetesDir,
  pathExists,
  printLines,
  seededRandomBytes,
  tryReadHostFile,
  writeFileWithParents,
} from './host.ts';
import { loadInitConfiguration } from './loadConfig.ts';
import { createKubeadmPrinter, formatKubeadmTable } from './output.ts';
import { type CertificateAndKey, kubeadmCertificates } from './phases/certificates.ts';
import { type ClusterConfiguration, clusterConfiguration, type InitConfiguration } from './phases/configuration.ts';
import { kubeconfigServerUrlOf, kubeconfigs } from './phases/kubeconfigs.ts';
import {
  generateSeededKeyPair,
  isExternalCa,
  issueKubeadmCertificate,
  loadCertificateAuthority,
  loadPkiCertificate,
  writeCertificateAndKey,
} from './pki.ts';
import { wrapErrors } from './wrapErrors.ts';

/** A renewable certificate: where it is stored and which CA signs it. */
interface RenewableCertificate {
  name: string;
  description: string;
  /** The name and path of the signing CA. */
  authority: { name: string; path: string };
  exists(call: CommandCall): boolean;
  read(call: CommandCall): string;
  write(call: CommandCall, identity: CertificateAndKey): void;
}

const authorityOf = (path: string): RenewableCertificate['authority'] => ({ path, name: path.replace('/', '-') });

function listFileCertificates({ certificatesDir: directory, etcd }: ClusterConfiguration): RenewableCertificate[] {
  const wanted = kubeadmCertificates.filter(
    ({ authority, path }) => authority !== undefined && (etcd.local || !/etcd/.test(path)),
  );
  return wanted.map(({ name, description, authority, path }) => ({
    name,
    description,
    authority: authorityOf(authority as string),
    exists: (call) => pathExists(call, `${directory}/${path}.crt`) && pathExists(call, `${directory}/${path}.key`),
    read: (call) => loadPkiCertificate(call, directory, path),
    write: (call, identity) => writeCertificateAndKey(call, directory, path, identity),
  }));
}

function embeddedCertificate(call: CommandCall, path: string): string {
  const prefix = `failed to load kubeConfig file ${path}`;
  const text = withErrorPrefix(`${prefix}: `, () => filesOf(call).readFile(path), CobraError);
  const { certificate } = wrapErrors(`${prefix}: error loading config file ${JSON.stringify(path)}`, () =>
    parseCurrentContext(call, text),
  );
  if (!certificate) throw new CobraError(`kubeConfig file ${path} does not have an embedded client certificate`);
  wrapErrors(`kubeConfig file ${path} does not contain a valid client certificate`, () =>
    checkCertificates(certificate),
  );
  return certificate;
}

function listKubeconfigCertificates({ certificatesDir }: ClusterConfiguration): RenewableCertificate[] {
  return kubeconfigs
    .filter(({ description }) => description)
    .map(({ file, description }) => {
      const path = `${kubernetesDir}/${file}`;
      return {
        name: file,
        description,
        authority: authorityOf('ca'),
        exists: (call) => pathExists(call, path),
        read: (call) => embeddedCertificate(call, path),
        write(call, credential) {
          const { server, cluster, user } = parseCurrentContext(call, tryReadHostFile(call, path) ?? '');
          writeFileWithParents(
            call,
            path,
            formatKubeconfig({
              server,
              cluster,
              user,
              credential,
              authority: loadPkiCertificate(call, certificatesDir, 'ca'),
            }),
          );
        },
      };
    });
}

const listRenewableCertificates = (cluster: ClusterConfiguration): RenewableCertificate[] =>
  [...listFileCertificates(cluster), ...listKubeconfigCertificates(cluster)].sort((a, b) =>
    byCodePoint(a.name, b.name),
  );

const usagesOf = (certificate: Certificate): readonly KeyUsage[] => [
  'digital signature',
  'key encipherment',
  ...(allowsServerAuth(certificate) ? (['server auth'] as const) : []),
  ...(allowsClientAuth(certificate) ? (['client auth'] as const) : []),
];

/** Renews one certificate and returns the message to print. */
function renewCertificate(
  call: CommandCall,
  { cluster }: Pick<InitConfiguration, 'cluster'>,
  each: RenewableCertificate,
): string {
  const { description, authority, name } = each;
  if (!each.exists(call)) return `MISSING! ${description}`;
  if (isExternalCa(call, cluster.certificatesDir, authority.path))
    return `Detected external ${authority.path}, ${description} can't be renewed`;
  const old = parseCertificate(each.read(call));
  const subject = { CN: old.CN, O: old.O, dnsNames: old.dnsNames, ips: old.ips, usages: usagesOf(old) };
  each.write(
    call,
    issueKubeadmCertificate(
      call,
      loadCertificateAuthority(call, cluster.certificatesDir, authority.path),
      subject,
      cluster,
      name,
    ),
  );
  return `${description} renewed`;
}

export function renewCertificates(
  call: CommandCall,
  config: Pick<InitConfiguration, 'cluster'>,
  names: readonly string[],
): void {
  for (const each of listRenewableCertificates(config.cluster))
    if (names.includes(each.name)) renewCertificate(call, config, each);
}

function clientFrom(call: CommandCall, path: string): Client | undefined {
  try {
    return createKubeadmClient(call, loadKubeconfig(call, path));
  } catch (error) {
    if (error instanceof CobraError) return undefined;
    throw error;
  }
}

/**
 * Reads the configuration from the cluster, or falls back to defaults if it is unreachable. Prints progress only for
 * text output, to keep structured output parseable.
 */
function* loadCertsConfig(
  { call, flags }: CobraContext,
  logPrefix: string,
  isText = true,
): ShellProgram<InitConfiguration> {
  const path = flags.string('config');
  const certificatesDir = flags.string('cert-dir');
  const client = path ? undefined : clientFrom(call, flags.string('kubeconfig') || adminConfPath);
  const wanted = { registration: true, endpoint: isControlPlane(call) };
  if (client) {
    try {
      const config = isText
        ? fetchInitConfiguration(call, client, logPrefix, wanted)
        : fetchInitConfigurationQuietly(call, client, wanted);
      if (isText) printLines(call, '');
      return { ...config, cluster: { ...config.cluster, certificatesDir } };
    } catch (error) {
      if (!(error instanceof CobraError)) throw error;
      if (isText)
        printLines(
          call,
          `[${logPrefix}] Error reading configuration from the Cluster. Falling back to default configuration`,
          '',
        );
    }
  }
  return yield* loadInitConfiguration(call, path, {
    cluster: { certificatesDir, kubernetesVersion: getInstalledVersion(call) },
  });
}

const renew = (name: string): CobraAction =>
  function* (context) {
    const { call } = context;
    const config = yield* loadCertsConfig(context, 'renew');
    const all = listRenewableCertificates(config.cluster).filter((each) => name === 'all' || each.name === name);
    for (const each of all) printLines(call, renewCertificate(call, config, each));
    if (name === 'all') {
      printLines(
        call,
        '',
        'Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.',
      );
    }
  };

interface Expiry {
  name: string;
  expirationDate: string | null;
  residualTime: number;
  externallyManaged: boolean;
  caName?: string;
  missing: boolean;
}

function expiryOf(
  call: CommandCall,
  name: string,
  text: string | undefined,
  externallyManaged: boolean,
  caName?: string,
): Expiry {
  if (text === undefined)
    return { name, expirationDate: null, residualTime: 0, externallyManaged: false, missing: true };
  const { notAfter } = parseCertificate(text);
  const residualTime = Math.trunc((parseTime(notAfter) - machineOf(call).now()) / 1000);
  return {
    name,
    expirationDate: notAfter,
    residualTime,
    externallyManaged,
    ...(caName ? { caName } : {}),
    missing: false,
  };
}

/** Formats a date as `Dec 18, 2027 22:59 UTC`. */
const formatExpiryDate = (date: string): string =>
  `${shortMonthNames[Number(date.slice(5, 7)) - 1]} ${date.slice(8, 10)}, ${date.slice(0, 4)} ${date.slice(11, 16)} UTC`;

function expiryRow(
  { name, expirationDate, residualTime, externallyManaged, missing }: Expiry,
  authority: string[],
): string[] {
  if (missing) return [`!MISSING! ${name}`, '', '', ...authority.map(() => ''), ''];
  return [
    name,
    formatExpiryDate(expirationDate ?? ''),
    humanDuration(residualTime * 1000),
    ...authority,
    (externallyManaged ? 'yes' : 'no').padEnd(8),
  ];
}

const formatExpiryTable = ({ certificates: own, certificateAuthorities }: Json): string =>
  formatKubeadmTable([
    ['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'],
    ...own.map((each: Expiry) => expiryRow(each, [each.caName ?? ''])),
    [],
    ['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'],
    ...certificateAuthorities.map((each: Expiry) => expiryRow(each, [])),
  ]);

const checkExpiration: CobraAction = function* (context) {
  const { call } = context;
  const output = createKubeadmPrinter(context, formatExpiryTable);
  const { cluster } = yield* loadCertsConfig(context, 'check-expiration', output.isText);
  const directory = cluster.certificatesDir;
  const external = (path: string): boolean => isExternalCa(call, directory, path);
  const authorities = kubeadmCertificates
    .filter(({ authority, path }) => authority === undefined && (cluster.etcd.local || path !== 'etcd/ca'))
    .sort((a, b) => byCodePoint(a.name, b.name));
  output.show('CertificateExpirationInfo', {
    certificates: listRenewableCertificates(cluster).map((each) =>
      expiryOf(
        call,
        each.name,
        each.exists(call) ? each.read(call) : undefined,
        external(each.authority.path),
        each.authority.name,
      ),
    ),
    certificateAuthorities: authorities.map(({ name, path }) =>
      expiryOf(
        call,
        name,
        pathExists(call, `${directory}/${path}.crt`) ? loadPkiCertificate(call, directory, path) : undefined,
        external(path),
      ),
    ),
  });
};

const certificateKey: CobraAction = ({ call }) =>
  printLines(call, Buffer.from(seededRandomBytes(call, 32, 'certificate-key')).toString('hex'));

/** For an external CA: generates private keys, which stay on this host, and CSRs for the CA to sign. */
const generateRequests: CobraAction = function* ({ call, flags }) {
  const config = yield* loadInitConfiguration(call, flags.string('config'));
  const directory = flags.string('cert-dir') || config.cluster.certificatesDir;
  printLines(call, `generating keys and CSRs in ${directory}`);
  for (const { authority, path, subjectFor } of kubeadmCertificates) {
    if (authority === undefined) continue;
    if (pathExists(call, `${directory}/${path}.key`) || pathExists(call, `${directory}/${path}.csr`))
      throw new CobraError(`file already exists: key or CSR ${directory}/${path}`);
    const keys = generateSeededKeyPair(call, path);
    const { CN, O = [], dnsNames = [], ips = [] } = subjectFor(config);
    writeFileWithParents(call, `${directory}/${path}.key`, keys.privateKey);
    writeFileWithParents(
      call,
      `${directory}/${path}.csr`,
      createCertificateRequest({ CN, O }, keys, { dnsNames, ips }),
    );
    printLines(call, `  ${path}`);
  }
  const configs = flags.string('kubeconfig-dir');
  printLines(call, `generating keys and CSRs in ${configs}`);
  for (const spec of kubeconfigs) {
    const path = `${configs}/${spec.file}`;
    if (pathExists(call, path)) throw new CobraError(`file already exists: kube config: ${path}`);
    if (pathExists(call, `${path}.csr`)) throw new CobraError(`file already exists: csr: ${path}`);
    const keys = generateSeededKeyPair(call, spec.file);
    const user = spec.user(config);
    writeFileWithParents(
      call,
      path,
      formatKubeconfig({
        server: kubeconfigServerUrlOf(spec, config),
        authority: '',
        cluster: config.cluster.clusterName,
        user,
        credential: { certificate: '', key: keys.privateKey },
      }),
    );
    writeFileWithParents(call, `${path}.csr`, createCertificateRequest({ CN: user, O: spec.groups }, keys));
    printLines(call, `  ${spec.file}`);
  }
};

const names = ['all', ...listRenewableCertificates(clusterConfiguration()).map(({ name }) => name)];

export const actions: Readonly<Record<string, CobraAction>> = {
  'certs certificate-key': certificateKey,
  'certs check-expiration': checkExpiration,
  'certs generate-csr': generateRequests,
  ...Object.fromEntries(names.map((name) => [`certs renew ${name}`, renew(name)])),
};

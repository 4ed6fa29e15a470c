// Writes and reads the minimal kubeconfigs that components use: one cluster, one user and one context.
import { ignoreErrors } from '#lib/errors.ts';
import { encodeBase64 } from '#lib/formats/base64.ts';
import type { Json } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { parseYaml, toYaml } from '#lib/yaml/yaml.ts';
import type { Credential } from './types.ts';

const decodeBase64 = (text: string | undefined): string | undefined =>
  text === undefined ? undefined : Buffer.from(text, 'base64').toString();

/** The contents of a kubeconfig to generate. Certificates and keys are PEM-encoded. */
export interface KubeconfigSpec {
  server: string;
  authority: string;
  cluster: string;
  user: string;
  /** Defaults to `user@cluster`. */
  context?: string;
  namespace?: string;
  credential: { certificate: string; key: string } | { files: string } | { token: string };
}

/** Builds a `clusters` entry, which the cluster-info ConfigMap also contains. */
export const buildClusterEntry = (
  { server, authority }: Pick<KubeconfigSpec, 'server' | 'authority'>,
  name: string,
) => ({
  cluster: { ...(authority ? { 'certificate-authority-data': encodeBase64(authority) } : {}), server },
  name,
});

function buildCredentialFields(credential: KubeconfigSpec['credential']): Record<string, string> {
  if ('token' in credential) return { token: credential.token };
  if ('files' in credential) return { 'client-certificate': credential.files, 'client-key': credential.files };
  const { certificate, key } = credential;
  return {
    ...(certificate ? { 'client-certificate-data': encodeBase64(certificate) } : {}),
    'client-key-data': encodeBase64(key),
  };
}

export function formatKubeconfig(spec: KubeconfigSpec): string {
  const { cluster, user, context = `${user}@${cluster}`, namespace } = spec;
  return toYaml({
    apiVersion: 'v1',
    clusters: [buildClusterEntry(spec, cluster)],
    contexts: [{ context: { cluster, ...(namespace ? { namespace } : {}), user }, name: context }],
    'current-context': context,
    kind: 'Config',
    users: [{ name: user, user: buildCredentialFields(spec.credential) }],
  });
}

/** The settings of a kubeconfig's current context. */
export interface ResolvedKubeconfig {
  server: string;
  /** The PEM CA certificate. Undefined if the host's trust store is used or verification is skipped. */
  authority?: string;
  isInsecure: boolean;
  cluster: string;
  user: string;
  certificate?: string;
  key?: string;
  token?: string;
}

/** A client that cannot connect loads its kubeconfig again for every attempt. */
const parseKubeconfig = memoizeByText((text: string): Json => parseYaml(text));

const findNamedEntry = (list: Json, name: string, kind: string): Json =>
  (Array.isArray(list) ? list : []).find((each) => each?.name === name)?.[kind] ?? {};

/** `read` returns the contents of files that the kubeconfig references. Throws the parser's error for invalid YAML. */
export function currentIn(text: string, read: (path: string) => string | undefined): ResolvedKubeconfig {
  const config = parseKubeconfig(text) ?? {};
  const context = findNamedEntry(config.contexts, config['current-context'], 'context');
  const cluster = findNamedEntry(config.clusters, context.cluster ?? '', 'cluster');
  const user = findNamedEntry(config.users, context.user ?? '', 'user');
  const dataOrFile = (of: Json, field: string): string | undefined =>
    decodeBase64(of[`${field}-data`]) ?? (of[field] ? read(of[field]) : undefined);
  const found = {
    authority: dataOrFile(cluster, 'certificate-authority'),
    certificate: dataOrFile(user, 'client-certificate'),
    key: dataOrFile(user, 'client-key'),
    token: user.token ?? (user.tokenFile ? read(user.tokenFile)?.trim() : undefined),
  };
  return {
    server: cluster.server ?? '',
    isInsecure: cluster['insecure-skip-tls-verify'] === true,
    cluster: context.cluster ?? '',
    user: context.user ?? '',
    ...Object.fromEntries(Object.entries(found).filter(([, value]) => value !== undefined)),
  };
}

/** Loads the current context of the kubeconfig at `path`. Returns undefined if there is no path or parsing fails. */
export function loadCurrentContext(
  path: string | undefined,
  read: (path: string) => string | undefined,
): ResolvedKubeconfig | undefined {
  return path === undefined ? undefined : ignoreErrors(() => currentIn(read(path) ?? '', read));
}

/** Returns the credential that a kubeconfig's user presents. A certificate takes precedence over a token. */
export function credentialFromKubeconfig({
  certificate,
  token,
}: Pick<ResolvedKubeconfig, 'certificate' | 'token'>): Credential {
  if (certificate !== undefined) return { kind: 'certificate', certificate };
  return token === undefined ? { kind: 'none' } : { kind: 'token', token };
}

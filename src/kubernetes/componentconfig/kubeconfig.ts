// Loads and validates the kubeconfig of a component (upstream: client-go/tools/clientcmd).
import type { Json } from '#lib/json.ts';
import { decodeConfig } from './decode.ts';
import { aggregateText, ConfigFileError, type FileReader, notFoundText, readRequired, wrapError } from './errors.ts';
import { checkKeyPair, hasValidCertificates } from './pem.ts';

export const noConfiguration = 'no configuration has been provided, try setting KUBERNETES_MASTER environment variable';

/** A relative path in a configuration file is relative to the directory of that file. */
export const resolvePath = (path: string, configPath: string): string =>
  path.startsWith('/') ? path : `${configPath.replace(/[^/]*$/, '')}${path.replace(/^\.\//, '')}`;

/** As in Go, a name that is left out is the empty string. */
const findEntry = (list: Json[] = [], name: string, field: string): Json =>
  list.find((entry) => (entry.name ?? '') === name)?.[field];

const invalidConfiguration = (problems: readonly string[]): Error =>
  new ConfigFileError(`invalid configuration: ${aggregateText(problems)}`);

/** Reads the file without checking that its current context is usable. */
export function decodeKubeconfig(path: string, read: FileReader): Json {
  const context = `error loading config file ${JSON.stringify(path)}`;
  const text = readRequired((file) => wrapError(context, () => read(file)), path, 'stat');
  return wrapError(context, () => decodeConfig(text, 'Config'));
}

/** Throws a ConfigFileError if client-go cannot build a client from the file. */
export function loadKubeconfig(path: string, read: FileReader): void {
  const config = decodeKubeconfig(path, read);
  const current: string = config['current-context'] ?? '';
  const context = findEntry(config.contexts, current, 'context');
  if (current && !context)
    throw invalidConfiguration([
      `context was not found for specified context: ${current}`,
      'cluster has no server defined',
    ]);

  const clusterName: string = context?.cluster ?? '';
  const userName: string = context?.user ?? '';
  const cluster = findEntry(config.clusters, clusterName, 'cluster') ?? {};
  const user = findEntry(config.users, userName, 'user') ?? {};
  if (Object.keys(cluster).length === 0) throw invalidConfiguration([noConfiguration]);

  const problems = cluster.server ? [] : [`no server found for cluster ${JSON.stringify(clusterName)}`];
  const readPem = (entry: Json, field: string, label: string, owner: string): string | undefined => {
    if (entry[`${field}-data`]) return Buffer.from(entry[`${field}-data`], 'base64').toString();
    if (!entry[field]) return undefined;
    const file = resolvePath(entry[field], path);
    const pem = read(file);
    if (pem === undefined) problems.push(`unable to read ${label} ${file} for ${owner} due to ${notFoundText(file)}`);
    return pem ?? '';
  };
  const authority = readPem(cluster, 'certificate-authority', 'certificate-authority', clusterName);
  const certificate = readPem(user, 'client-certificate', 'client-cert', userName);
  const key = certificate === undefined ? undefined : readPem(user, 'client-key', 'client-key', userName);
  if (certificate !== undefined && key === undefined)
    problems.push(
      `client-key-data or client-key must be specified for ${userName} to use the clientCert authentication method`,
    );
  if (problems.length > 0) throw invalidConfiguration(problems);

  if (authority && !hasValidCertificates(authority))
    throw new ConfigFileError('unable to load root certificates: unable to parse bytes as PEM block');
  if (certificate !== undefined && key !== undefined) checkKeyPair(certificate, key);
}

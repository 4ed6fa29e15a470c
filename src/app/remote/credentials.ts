// The credentials of a kubeconfig's user, with the same precedence as in client-go's clientcmd.
import { dirname, resolve } from 'node:path';
import type { KubectlFileSystem } from '#clients/kubectl/index.ts';
import type { KubeconfigContextEntries } from '#clients/kubectl/kubeconfig/entries.ts';
import type { Json } from '#lib/json.ts';
import { SessionError } from '#practice/session/index.ts';
import { type CredentialSource, credentialPlugin } from './credentialPlugin.ts';

/** Returns the decoded value of `FIELD-data`, or else the content of the file that `FIELD` names. */
function readField(
  files: KubectlFileSystem,
  entry: KubeconfigContextEntries['user'],
  field: string,
): string | undefined {
  if (entry[`${field}-data`]) return Buffer.from(String(entry[`${field}-data`]), 'base64').toString();
  return entry[field] ? files.readFile(String(entry[field])) : undefined;
}

/** The file is read for each request, because its token can be rotated. `token` is only a fallback. */
function readToken(
  files: KubectlFileSystem,
  { token, tokenFile }: KubeconfigContextEntries['user'],
): string | undefined {
  try {
    return (tokenFile && files.readFile(tokenFile).trim()) || token;
  } catch (error) {
    if (token) return token;
    throw error;
  }
}

/** Upstream: rest.ConfigToExecCluster. */
function describeCluster(files: KubectlFileSystem, { cluster, access }: KubeconfigContextEntries): Json {
  const authority = readField(files, cluster, 'certificate-authority');
  const copied = ['tls-server-name', 'insecure-skip-tls-verify', 'proxy-url', 'disable-compression'].filter(
    (field) => cluster[field],
  );
  return {
    server: access.server,
    ...Object.fromEntries(copied.map((field) => [field, cluster[field]])),
    ...(authority ? { 'certificate-authority-data': Buffer.from(authority).toString('base64') } : {}),
    config:
      cluster.extensions?.find?.((each: Json) => each?.name === 'client.authentication.k8s.io/exec')?.extension ?? null,
  };
}

export function credentialSource(
  files: KubectlFileSystem,
  kubeconfig: string,
  entries: KubeconfigContextEntries,
): CredentialSource {
  const { user, userName, access } = entries;
  if (!access.server.startsWith('https:')) return { get: () => ({}) };
  if (user['auth-provider'])
    throw new SessionError(`no Auth Provider found for name ${JSON.stringify(user['auth-provider'].name)}`);

  const cert = readField(files, user, 'client-certificate');
  const key = readField(files, user, 'client-key');
  const fixed = {
    ...(cert && key ? { cert, key } : {}),
    ...(user.username ? { basic: Buffer.from(`${user.username}:${user.password ?? ''}`).toString('base64') } : {}),
  };
  if (user.exec && !user.token && !user.tokenFile && Object.keys(fixed).length === 0) {
    const { command } = user.exec;
    if (typeof command !== 'string' || command === '')
      throw new SessionError(
        `invalid configuration: command must be specified for ${userName} to use exec authentication plugin`,
      );
    // A bare name is looked up on the PATH. A relative path starts at the kubeconfig's directory.
    return credentialPlugin(
      { ...user.exec, command: /[/\\]/.test(command) ? resolve(dirname(kubeconfig), command) : command },
      describeCluster(files, entries),
    );
  }

  return {
    get() {
      const token = readToken(files, user);
      return { ...fixed, ...(token ? { token } : {}) };
    },
  };
}

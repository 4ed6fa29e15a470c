// Runs the credential plugin that the user's kubeconfig names (upstream: client-go's plugin/pkg/client/auth/exec).

import { errorCode } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { SessionError } from '#practice/session/index.ts';
import { findOnPath, withAbsolutePath } from '../system/programs.ts';
import { runProgram } from '../system/spawn.ts';
import { isStdoutTerminal } from '../system/stdio.ts';
import type { ClientCertificate } from './syncHttpClient.ts';

interface RemoteCredentials extends ClientCertificate {
  token?: string;
  /** The base64 encoding of `username:password`. */
  basic?: string;
}

export interface CredentialSource {
  get(): RemoteCredentials;
  /** Called after a 401 response. Returns whether there are new credentials to try. */
  refresh?(): boolean;
}

const versions = ['client.authentication.k8s.io/v1', 'client.authentication.k8s.io/v1beta1'];

const credentialsError = (reason: string): SessionError =>
  new SessionError(`Unable to connect to the server: getting credentials: ${reason}`);

function runPlugin(
  { command, args, env, apiVersion, interactiveMode, installHint, provideClusterInfo }: Json,
  cluster: Json,
): Json {
  const interactive = interactiveMode !== 'Never' && process.stdin.isTTY === true && isStdoutTerminal();
  if (interactiveMode === 'Always' && !interactive)
    throw credentialsError('exec plugin cannot support interactive mode: standard input is not a terminal');
  const info = {
    apiVersion,
    kind: 'ExecCredential',
    spec: { interactive, ...(provideClusterInfo ? { cluster } : {}) },
  };
  const pluginEnv = Object.fromEntries((env ?? []).map(({ name, value }: Json) => [name, value]));
  const program = findOnPath(String(command), process.env);
  if (program === undefined)
    throw credentialsError(
      `exec: executable ${command} not found${installHint ? ` (${String(installHint).trim().split('\n')[0]})` : ''}`,
    );

  const done = runProgram(program, args ?? [], {
    env: { ...withAbsolutePath(process.env), ...pluginEnv, KUBERNETES_EXEC_INFO: JSON.stringify(info) },
    stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'],
  });
  const code = errorCode(done.error);
  if (done.error || done.status !== 0)
    throw credentialsError(`exec: executable ${command} failed with exit code ${done.status ?? code}`);
  try {
    return JSON.parse(String(done.stdout));
  } catch {
    throw credentialsError(`decoding stdout: the output of ${command} is not valid JSON`);
  }
}

function requestCredentials(exec: Json, cluster: Json): { credentials: RemoteCredentials; expiresAt: number } {
  const { apiVersion = exec.apiVersion, status } = runPlugin(exec, cluster) ?? {};
  if (apiVersion !== exec.apiVersion)
    throw credentialsError(
      `exec plugin is configured to use API version ${exec.apiVersion}, plugin returned version ${apiVersion}`,
    );
  if (!status) throw credentialsError("exec plugin didn't return a status field");
  const { token, clientCertificateData: cert, clientKeyData: key, expirationTimestamp } = status;
  if (!token && !cert && !key) throw credentialsError("exec plugin didn't return a token or cert/key pair");
  if (!cert !== !key) throw credentialsError('exec plugin returned only certificate or key, not both');
  return {
    credentials: { ...(token ? { token } : {}), ...(cert ? { cert, key } : {}) },
    expiresAt: expirationTimestamp ? Date.parse(expirationTimestamp) : Number.POSITIVE_INFINITY,
  };
}

/**
 * Caches the credentials until they expire or are rejected. `cluster` is passed to plugins that set
 * `provideClusterInfo`.
 */
export function credentialPlugin(exec: Json, cluster: Json): CredentialSource {
  if (!versions.includes(exec.apiVersion))
    throw new SessionError(`exec plugin: invalid apiVersion ${JSON.stringify(exec.apiVersion ?? '')}`);
  let cached: ReturnType<typeof requestCredentials> | undefined;
  return {
    get() {
      if (!cached || Date.now() >= cached.expiresAt) cached = requestCredentials(exec, cluster);
      return cached.credentials;
    },
    refresh() {
      const rejected = JSON.stringify(cached?.credentials);
      cached = requestCredentials(exec, cluster);
      return JSON.stringify(cached.credentials) !== rejected;
    },
  };
}

// Discovery for kubeadm join: establishes trust in an unknown cluster through a shared bootstrap token or a discovery
// file.

import { CobraError } from '#clients/cobra/index.ts';
import type { ResolvedKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import { decodeConfig } from '#kubernetes/componentconfig/decode.ts';
import { errorMessage } from '#lib/errors.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { detachedSignature } from '#lib/pki/x509.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { createKubeadmClient, parseCurrentContext } from './client.ts';
import { filesOf } from './host.ts';
import type { JoinConfiguration } from './phases/commandConfigurations.ts';
import { retryUntilTimeout } from './polling.ts';
import { computeCaCertHashes } from './tokens.ts';
import { wrapErrors } from './wrapErrors.ts';

type TokenDiscovery = NonNullable<JoinConfiguration['discovery']['bootstrapToken']>;

/** The API server URL and its CA certificate. */
type DiscoveredCluster = Pick<ResolvedKubeconfig, 'server' | 'authority'>;

const knownFormatsHint = 'Known format(s) are: sha256';

function validatePin(pin: string): string | undefined {
  const [format = '', value, ...more] = pin.split(':');
  if (value === undefined || more.length > 0) return `invalid hash, expected "format:hex-value". ${knownFormatsHint}`;
  if (format.toLowerCase() !== 'sha256') return `unknown hash format ${goQuote(format)}. ${knownFormatsHint}`;
  const length = Math.floor(value.length / 2);
  return length === 32
    ? undefined
    : `invalid hash ${goQuote(pin)}, expected a 32 byte SHA-256 hash, found ${length} bytes`;
}

function checkPins(pins: readonly string[]): void {
  const errorMessage = pins.map(validatePin).find(Boolean);
  if (errorMessage) throw new CobraError(`invalid discovery token CA certificate hash: ${errorMessage}`);
}

/** Polls the cluster-info ConfigMap until it has a signature for this token, or the timeout expires. */
function waitForSignedClusterInfo(
  call: CommandCall,
  { apiServerEndpoint, token }: TokenDiscovery,
  timeoutMs: number,
): ShellProgram<Record<string, string>> {
  const id = token.slice(0, 6);
  const client = createKubeadmClient(call, {
    server: `https://${apiServerEndpoint}`,
    isInsecure: true,
    cluster: '',
    user: '',
  });
  const fetchClusterInfo = (): Record<string, string> => {
    const { data = {} } = wrapErrors('failed to request the cluster-info ConfigMap', () =>
      client.get('configmaps', 'cluster-info', 'kube-public'),
    );
    if (data[`jws-kubeconfig-${id}`] === undefined)
      throw new CobraError(`could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`);
    return data;
  };
  return retryUntilTimeout(call, fetchClusterInfo, { timeoutMs, every: Math.min(5_000, timeoutMs) });
}

function* discoverByToken(call: CommandCall, by: TokenDiscovery, timeoutMs: number): ShellProgram<DiscoveredCluster> {
  const pins = by.caCertHashes ?? [];
  checkPins(pins);

  const data = yield* waitForSignedClusterInfo(call, by, timeoutMs);
  const [id = '', secret = ''] = by.token.split('.');
  const text = data.kubeconfig ?? '';
  if (data[`jws-kubeconfig-${id}`] !== detachedSignature(text, id, secret))
    throw new CobraError("failed to verify JWS signature of received cluster info object, can't trust this API Server");

  const cluster =
    wrapErrors("couldn't parse the kubeconfig file in the cluster-info ConfigMap", () => decodeConfig(text, 'Config'))
      .clusters?.[0]?.cluster ?? {};
  const authority = Buffer.from(cluster['certificate-authority-data'] ?? '', 'base64').toString();
  const shown = computeCaCertHashes(authority);
  if (pins.length > 0 && !shown.some((pin) => pins.some((each) => each.toLowerCase() === pin))) {
    throw new CobraError(
      `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys ${shown.map(goQuote).join(':')} are pinned`,
    );
  }

  return { server: cluster.server ?? '', authority };
}

function discoverByFile(call: CommandCall, path: string): ResolvedKubeconfig {
  try {
    return parseCurrentContext(call, filesOf(call).readFile(path));
  } catch (error) {
    throw new CobraError(errorMessage(error));
  }
}

/** Discovers the cluster and returns its connection details with the credentials for TLS bootstrap. */
export function* discoverCluster(
  call: CommandCall,
  { discovery, timeouts }: JoinConfiguration,
): ShellProgram<ResolvedKubeconfig> {
  const { bootstrapToken, file, tlsBootstrapToken } = discovery;
  let found: DiscoveredCluster & Partial<ResolvedKubeconfig>;
  try {
    found = file
      ? discoverByFile(call, file.kubeConfigPath)
      : yield* discoverByToken(call, bootstrapToken as TokenDiscovery, parseGoDuration(timeouts.discovery ?? '5m0s'));
  } catch (error) {
    throw error instanceof CobraError
      ? new CobraError(`couldn't validate the identity of the API Server: ${error.message}`)
      : error;
  }

  const { server, authority = '' } = found;
  const start = { server, authority, isInsecure: false, cluster: 'kubernetes', user: 'tls-bootstrap-token-user' };
  if (tlsBootstrapToken) return { ...start, token: tlsBootstrapToken };
  if (found.token || found.certificate) return { ...start, ...found };

  throw new CobraError(
    'could not find authentication credentials for the TLS bootstrap process. Please use Token discovery, a discovery file with embedded authentication credentials or a discovery file without authentication credentials but with the TLSBootstrapToken flag',
  );
}

// Builds kubeadm's API client from a kubeconfig. Errors are worded like those of Go's HTTP client.

import { CobraError } from '#clients/cobra/index.ts';
import { ApiClient, type ApiRequest, type ApiResponse, type Client, type Transport } from '#kubernetes/client/index.ts';
import { credentialFromKubeconfig, currentIn, type ResolvedKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import { RequestTimeoutError } from '#kubernetes/client/requestTimeout.ts';
import { decodeConfig } from '#kubernetes/componentconfig/decode.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { findServerCertificateError } from '#lib/pki/certificateVerification.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { adminConfPath, filesOf, pathExists, tryReadHostFile } from './host.ts';
import { wrapErrors } from './wrapErrors.ts';

const urlOf = (server: string, { path, query = {} }: ApiRequest): string => {
  const search = new URLSearchParams({ ...(query as Record<string, string>), timeout: '10s' });
  return `${server}${path}?${search.toString()}`;
};

/** Reconnects for every request, because the server may change while the caller waits between requests. */
function createTransport(call: CommandCall, { server, authority, isInsecure }: ResolvedKubeconfig): Transport {
  const host = server.replace(/^\w+:\/\//, '').replace(/\/.*$/, '');
  const machine = machineOf(call);
  const sendRequest = (request: ApiRequest): ApiResponse => {
    const { method } = request;
    const fail = (reason: string): CobraError =>
      new CobraError(`${method[0]}${method.slice(1).toLowerCase()} "${urlOf(server, request)}": ${reason}`);
    const transport = machine.connect(server);
    if (!transport) throw fail(`dial tcp ${host}: connect: connection refused`);

    const shown = isInsecure ? undefined : transport.certificate?.();
    const reason =
      shown &&
      findServerCertificateError(
        shown,
        { authorities: authority ?? '', name: host.replace(/:\d+$/, '') },
        machine.now(),
      );
    if (reason) throw fail(`tls: failed to verify certificate: ${reason}`);

    try {
      return transport.request(request);
    } catch (error) {
      throw error instanceof RequestTimeoutError
        ? fail('context deadline exceeded (Client.Timeout exceeded while awaiting headers)')
        : error;
    }
  };
  return {
    request: sendRequest,
    poll: (cursor) => {
      const transport = machine.connect(server);
      if (!transport) throw new CobraError('connection refused');
      return transport.poll(cursor);
    },
  };
}

export const createKubeadmClient = (call: CommandCall, current: ResolvedKubeconfig): Client =>
  new ApiClient(createTransport(call, current), credentialFromKubeconfig(current), 'kubeadm');

/** The current context of a kubeconfig. Throws a ConfigFileError if the text cannot be decoded. */
export const parseCurrentContext = (call: CommandCall, text: string): ResolvedKubeconfig =>
  currentIn(JSON.stringify(decodeConfig(text, 'Config')), (path) => tryReadHostFile(call, path));

export function loadKubeconfig(call: CommandCall, path: string): ResolvedKubeconfig {
  const text = withErrorPrefix('failed to load admin kubeconfig: ', () => filesOf(call).readFile(path), CobraError);
  const current = wrapErrors(`failed to load admin kubeconfig: error loading config file ${JSON.stringify(path)}`, () =>
    parseCurrentContext(call, text),
  );
  if (!current.server)
    throw new CobraError(
      'failed to create API client configuration from kubeconfig: invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
    );
  return current;
}

/** Returns the given path, or the first existing kubeconfig in the default locations. */
export function resolveKubeconfigPath(call: CommandCall, given: string): string {
  if (given) return given;
  const listed = (call.env.KUBECONFIG ?? '').split(':').filter(Boolean);
  const [first = `${call.env.HOME ?? ''}/.kube/config`, ...others] = listed;
  return [first, ...others, adminConfPath].find((path) => pathExists(call, path)) ?? first;
}

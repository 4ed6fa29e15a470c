// Connects the programs in containers to the API server, with their kubeconfig or the ServiceAccount of their Pod.
import { serviceAccountUser } from '#kubernetes/apiserver/users.ts';
import { ApiClient, type Credential } from '#kubernetes/client/index.ts';
import { credentialFromKubeconfig, loadCurrentContext } from '#kubernetes/client/kubeconfig.ts';
import { decodeConfig } from '#kubernetes/componentconfig/decode.ts';
import { type FileReader, tryLoad } from '#kubernetes/componentconfig/errors.ts';
import {
  type ApiAccess,
  type ApiConnectionError,
  type HostState,
  listApiClientRuns,
  nodeNameOf,
  parseProgramFlags,
  setRecurringLines,
} from '#linux/host/index.ts';
import { type ContainerInputs, findContainerInputs } from '#node/kubelet/index.ts';
import { type ApiClientConfig, findApiConnectionError } from '../apiServerConnectivity.ts';
import { kubeletCacheCredential } from '../components.ts';
import { getProgramCommandLine } from '../profiles/programs.ts';
import type { ApiClientDeps } from './deps.ts';
import { formatConnectionErrors, requiredWatches, watchesOf } from './programs.ts';

type ContainerClient = ReturnType<typeof listApiClientRuns>[number] & { host: HostState };

export const listContainerClients = (hosts: readonly HostState[]): ContainerClient[] =>
  hosts.flatMap((host) =>
    host.runtime === 'hollow' ? [] : listApiClientRuns(host).map((client) => ({ ...client, host })),
  );

const serviceAccountDirectory = '/var/run/secrets/kubernetes.io/serviceaccount';
/** Stands for the token in the ServiceAccount volume, which would have to be signed to be read. */
const projectedToken = 'projected';

function findProxyKubeconfigPath(argv: readonly string[], read: FileReader): string | undefined {
  const flags = parseProgramFlags<'kube-proxy'>(argv);
  const path = flags.get('config');
  if (path === undefined) return flags.get('kubeconfig');
  return tryLoad(() => decodeConfig(read(path) ?? '', 'KubeProxyConfiguration')).value?.clientConnection?.kubeconfig;
}

/** Returns undefined if the program has neither a kubeconfig nor an in-cluster configuration. */
function loadAccess({ program, run }: ContainerClient, { file }: ContainerInputs): ApiAccess | undefined {
  const path = program === 'kube-proxy' ? findProxyKubeconfigPath(run.argv, file) : undefined;
  if (path)
    return loadCurrentContext(path, (each) =>
      each === `${serviceAccountDirectory}/token` ? projectedToken : file(each),
    );
  const { KUBERNETES_SERVICE_HOST: name, KUBERNETES_SERVICE_PORT: port } = run.env;
  const authority = file(`${serviceAccountDirectory}/ca.crt`);
  return name && port && authority
    ? { server: `https://${name}:${port}`, authority, token: projectedToken }
    : undefined;
}

/** Only a new connection is subject to NetworkPolicies and to the Service rules of its node. */
function createRoute(
  { host, record, run }: ContainerClient,
  { pod }: ContainerInputs,
  { state, network }: ApiClientDeps,
): NonNullable<ApiClientConfig['route']> {
  return (ip, port) => {
    const { now } = state.sim;
    const node = nodeNameOf(host);
    const client = network().routeFrom(pod, record.sandbox?.ip ?? '', node);
    const outcome = run.api && !run.api.error ? 'open' : client.connect(ip, port, now).outcome;
    if (outcome === 'timeout' || outcome === 'unreachable') return { failure: outcome };

    const rule = network()
      .serviceRules(node, now)
      .find((each) => each.clusterIP === ip && each.port === port);
    const isServing = (address: string): boolean => state.hosts.some(({ apiServer }) => apiServer?.ip === address);
    const endpoint = rule?.endpoints.find((each) => isServing(each.ip)) ?? rule?.endpoints[0];
    if (endpoint) return { endpoint: `${endpoint.ip}:${endpoint.port}` };

    return rule && { failure: 'refused' };
  };
}

function serviceAccountCredential(namespace: string, account: string): Credential {
  const { name, groups } = serviceAccountUser(namespace, account);
  return { kind: 'component', user: name, groups };
}

/** Returns undefined if the program does not use the API server in a way that is checked here. */
function describeClient(
  client: ContainerClient,
  inputs: ContainerInputs,
  deps: ApiClientDeps,
): ApiClientConfig | undefined {
  const { host, program, record, run } = client;
  const isEstablished = run.api !== undefined && !run.api.error;
  const account = serviceAccountCredential(record.namespace, inputs.pod.spec.serviceAccountName ?? 'default');

  // Leader election checks the kubeconfig of the controller manager. Only its controllers use tokens.
  if (program === 'kube-controller-manager') {
    const usesToken = getProgramCommandLine<'kube-controller-manager'>({ host, arguments: run.argv }).isOn(
      'use-service-account-credentials',
      false,
    );
    return { host, access: undefined, credential: account, usesToken, requests: [], isEstablished };
  }

  const access = loadAccess(client, inputs);
  if (!access) return undefined;

  const usesToken = access.token === projectedToken && access.certificate === undefined;
  return {
    host,
    access,
    route: createRoute(client, inputs, deps),
    credential: usesToken ? account : credentialFromKubeconfig(access),
    usesToken,
    requests: watchesOf(program),
    isEstablished,
    skipsAuthorization: isEstablished || !requiredWatches.has(program),
  };
}

/** A program logs its startup lines within this many milliseconds, before its first request fails. */
const startupMs = 250;

function recordResult({ program, run }: ContainerClient, error: ApiConnectionError | undefined, now: number): void {
  const { syncedAt, error: before } = run.api ?? {};
  const firstSync = run.api ? now : run.startedAt;
  run.api = error
    ? { ...(syncedAt === undefined ? {} : { syncedAt }), error: { ...error, since: before?.since ?? now } }
    : { syncedAt: syncedAt ?? firstSync };
  setRecurringLines(run, error ? formatConnectionErrors(program, error) : [], Math.max(now, run.startedAt + startupMs));
}

export function syncContainerClient(client: ContainerClient, deps: ApiClientDeps): void {
  const { host, program, record, run } = client;
  const { state, server, components, enqueue } = deps;
  const { hosts, sim, seed } = state;
  const cache = new ApiClient(server, kubeletCacheCredential(nodeNameOf(host)), 'kubelet');
  const inputs = findContainerInputs(host, client, { now: sim.now, seed, client: cache });
  const config = inputs && describeClient(client, inputs, deps);
  const error = config && findApiConnectionError(config, { hosts, server });
  const before = run.api?.error;
  recordResult(client, error, sim.now);
  if (before?.layer === error?.layer) return;

  inputs?.resumeProbes();
  enqueue(`kubelet/${host.name}`, `${record.namespace}/${record.name}`);
  if (!error) components.handleProgramReconnect(run.component ?? program);
}

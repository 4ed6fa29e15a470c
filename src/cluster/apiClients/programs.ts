// What each program with a ServiceAccount watches, and the lines that it logs while it cannot.
import { formatKlogHeader } from '#lib/go/klog.ts';
import { memoizeByText } from '#lib/memoize.ts';
import type { ApiConnectionError, RecurringLine } from '#linux/host/index.ts';
import type { RequiredRequest } from '../apiServerConnectivity.ts';

type WatchRequest = RequiredRequest & { kind: string };

const watch = (kind: string, group = ''): WatchRequest => ({
  verb: 'list',
  kind,
  group,
  resource: `${kind.toLowerCase()}s`,
});

const serviceWatches = [watch('EndpointSlice', 'discovery.k8s.io'), watch('Service')];

/** The programs that are not listed report a missing permission themselves, for the request that needs it. */
export const requiredWatches: ReadonlyMap<string, readonly WatchRequest[]> = new Map([
  ['coredns', serviceWatches],
  ['kube-proxy', [...serviceWatches, watch('Node')]],
  ['metrics-server', [watch('Node'), watch('Pod')]],
]);

const workloadWatches = [watch('Pod'), watch('Node'), watch('Service'), watch('ReplicaSet', 'apps')];
const volumeWatches = [watch('PersistentVolume'), watch('PersistentVolumeClaim')];

/** The main informers of the programs that use leader election. */
export const leaderWatches = {
  'kube-scheduler': [...workloadWatches, ...volumeWatches],
  'kube-controller-manager': [...workloadWatches, ...volumeWatches, watch('Deployment', 'apps'), watch('Job', 'batch')],
};

export const watchesOf = (program: string): readonly WatchRequest[] => requiredWatches.get(program) ?? [watch('Pod')];

/** A reflector's exponential backoff with its average jitter, in milliseconds. */
const reflectorRetries = { backoff: [1_200, 2_400, 4_800, 9_600, 19_200], every: 45_000 };
/** The node lifecycle controller updates the Nodes at this interval, in milliseconds. */
const nodeMonitorPeriodMs = 5_000;

export const formatError = (source: string, text: string): string => `${formatKlogHeader('E', 0, 1, source)} ${text}`;

export function formatConnectionErrors(
  program: string,
  { cause, requests }: ApiConnectionError,
): Omit<RecurringLine, 'from'>[] {
  if (program === 'kube-controller-manager') {
    const message = `"Failed while getting a Node to retry updating node health. Probably Node was deleted" err="${cause}" logger="node-lifecycle-controller"`;
    return [{ text: formatError('node_lifecycle_controller.go:720', message), every: nodeMonitorPeriodMs }];
  }
  return watchesOf(program).flatMap(({ kind, resource }) =>
    requests[resource] === undefined ? [] : [formatWatchError(program, kind, requests[resource])],
  );
}

export const formatWatchError = (program: string, kind: string, cause: string): Omit<RecurringLine, 'from'> => ({
  text: formatWatchErrorText(program, kind, cause),
  ...reflectorRetries,
});

const formatWatchErrorText = memoizeByText((program: string, kind: string, cause: string): string => {
  const error = `failed to list *v1.${kind}: ${cause}`;
  if (program === 'coredns') return `[ERROR] plugin/kubernetes: Failed to watch: ${error}`;
  const message = `"Failed to watch" err=${JSON.stringify(error)} logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:177" type="*v1.${kind}"`;
  return formatError('reflector.go:227', message);
});

/** What the API server logs for each request with a token that none of its keys verifies. */
export const invalidTokenLine = {
  text: formatError(
    'authentication.go:75',
    '"Unable to authenticate the request" err="[invalid bearer token, go-jose/go-jose: error in cryptographic primitive]"',
  ),
  every: nodeMonitorPeriodMs,
};

// Generates the kube-scheduler and kube-controller-manager log lines about leader election and failed API requests.
import type { KlogSeverity } from '#lib/go/klog.ts';
import { type Instant, seededInt } from '#lib/sim/index.ts';
import type { ApiClientStatus } from '#linux/host/index.ts';
import type { ContainerStartContext, ProgramLogLine } from '../../program.ts';
import { resolveKubernetesVersion } from '../kubernetesVersions.ts';
import { buildKlogLine } from './program.ts';

/** The ways in which the two programs' logs differ. */
export interface ElectionLogProfile {
  name: string;
  /** Startup lines, each with its milliseconds since the start, its severity, and its source location and message. `VERSION` stands for the program's version. */
  startupLines: readonly (readonly [after: number, severity: KlogSeverity, text: string])[];
  /** The lines logged when the program loses its Lease. */
  lost: readonly (readonly [severity: KlogSeverity, text: string])[];
  releasesLease: boolean;
  /** Whether the program also logs the Events it records. */
  logsEvents: boolean;
  /** The kinds whose informers must sync before the program joins the election. */
  watches: readonly Watched[];
}

interface Watched {
  kind: string;
  /** Undefined for the core group. */
  group?: string;
}

const quoted = (text: string): string => JSON.stringify(text);

/** Formats client-go's error for a connection failure, or returns the API server's message for a rejected request. */
const errorOf = ({ server, error = '' }: ApiClientStatus, path: string): string =>
  server === undefined ? error : `Get ${quoted(`${server}${path}`)}: ${error}`;

const pluralOf = (kind: string): string => {
  const name = kind.toLowerCase();
  return name.endsWith('y') ? `${name.slice(0, -1)}ies` : `${name}${name.endsWith('s') ? 'es' : 's'}`;
};

/** Assumes that a user who cannot list Nodes cannot list any other kind. */
function formatListError(status: ApiClientStatus, { kind, group = '' }: Watched): string {
  const resource = pluralOf(kind);
  const [, user] = /^nodes is forbidden: (User .*) cannot list /.exec(status.error ?? '') ?? [];
  if (user)
    return `${resource}${group && `.${group}`} is forbidden: ${user} cannot list resource ${quoted(resource)} in API group ${quoted(group)} at the cluster scope`;
  return errorOf(status, `/${group ? `apis/${group}` : 'api'}/v1/${resource}?limit=500&resourceVersion=0`);
}

/** A reflector's exponential backoff with jitter, up to one minute. */
const reflectorWait = (failures: number, key: ContainerStartContext['key']): number =>
  Math.min(800 * 2 ** failures, 30_000) + seededInt(Math.min(800 * 2 ** failures, 30_000), ...key, failures);

function reflectorErrorLines(
  { watches }: ElectionLogProfile,
  status: ApiClientStatus,
  until: Instant,
  key: ContainerStartContext['key'],
): ProgramLogLine[] {
  const lines: ProgramLogLine[] = [];
  for (let at = status.at, failures = 0; at < until; at += reflectorWait(failures++, key)) {
    for (const [i, watched] of watches.entries()) {
      const err = `failed to list *v1.${watched.kind}: ${formatListError(status, watched)}`;
      const message = `"Failed to watch" err=${quoted(err)} logger="UnhandledError" reflector="k8s.io/client-go/informers/factory.go:177" type="*v1.${watched.kind}"`;
      lines.push(buildKlogLine(at + i, 'E', `reflector.go:227 ${message}`));
    }
  }
  return lines;
}

const pathOf = (lock: string): string =>
  `/apis/coordination.k8s.io/v1/namespaces/${lock.replace('/', '/leases/')}?timeout=5s`;

const sources: Readonly<Record<string, number>> = {
  'Error retrieving lease lock': 461,
  'Error initially creating lease lock': 465,
  'Failed to update lease': 497,
};

/** Logs failed Lease requests. The leader retries every two seconds, and other candidates add jitter. */
function leaseErrorLines(
  status: ApiClientStatus,
  until: Instant,
  lock: string,
  isLeader: boolean,
  key: ContainerStartContext['key'],
): ProgramLogLine[] {
  const { says = '', error } = status;
  if (error === undefined) return [];
  const err = quoted(errorOf(status, pathOf(lock)));
  const lines: ProgramLogLine[] = [];
  for (let at = status.at; at < until; at += isLeader ? 2_000 : 2_000 + seededInt(2_400, ...key, at))
    lines.push(buildKlogLine(at, 'E', `leaderelection.go:${sources[says]} ${quoted(says)} err=${err} lock="${lock}"`));
  return lines;
}

function leaseAcquiredLines(
  { logsEvents }: ElectionLogProfile,
  { at, identity }: ApiClientStatus,
  lock: string,
): ProgramLogLine[] {
  const event = `event.go:389 "Event occurred" object="${lock}" fieldPath="" kind="Lease" apiVersion="coordination.k8s.io/v1" type="Normal" reason="LeaderElection" message="${identity} became leader"`;
  return [
    buildKlogLine(at + 2, 'I', `leaderelection.go:272 "Successfully acquired lease" lock="${lock}"`),
    ...(logsEvents ? [buildKlogLine(at + 3, 'I', event)] : []),
  ];
}

/** Logs the loss of the Lease. A program that releases its Lease on exit also attempts that here. */
function leaseLostLines(
  { lost, releasesLease }: ElectionLogProfile,
  status: ApiClientStatus,
  lock: string,
): ProgramLogLine[] {
  const { at, error } = status;
  const failed =
    releasesLease && error !== undefined
      ? [
          buildKlogLine(
            at,
            'E',
            `leaderelection.go:323 "error retrieving resource lock" err=${quoted(errorOf(status, pathOf(lock)))} lock="${lock}"`,
          ),
        ]
      : [];
  return [
    buildKlogLine(
      at,
      'I',
      `leaderelection.go:304 "Failed to renew lease" lock="${lock}" err="context deadline exceeded"`,
    ),
    ...failed,
    ...lost.map(([severity, text]) => buildKlogLine(at, severity, text)),
  ];
}

/** Whether every API request up to `until` has failed. */
export const hasYetToSync = ({ apiStatuses: statuses = [] }: ContainerStartContext, until: Instant): boolean => {
  const known = statuses.filter(({ at }) => at <= until);
  return known.length > 0 && known.every(({ is }) => is === 'refused');
};

/** Returns a function that generates the program's log up to a given time. `lease` is undefined without an election. */
export function createElectionLog(
  profile: ElectionLogProfile,
  { apiStatuses: statuses = [], at: since, key, image }: ContainerStartContext,
  lease: { namespace: string; name: string } | undefined,
): (until: Instant) => ProgramLogLine[] {
  const lock = `${lease?.namespace}/${lease?.name}`;
  const isElected = lease !== undefined;
  const attempting = (at: Instant): ProgramLogLine[] =>
    isElected
      ? [buildKlogLine(at, 'I', `leaderelection.go:258 "Attempting to acquire leader lease..." lock="${lock}"`)]
      : [];
  const isFirst = (is: ApiClientStatus['is'], i: number): boolean => statuses.findIndex((each) => each.is === is) === i;

  function linesOf(status: ApiClientStatus, i: number, end: Instant): ProgramLogLine[] {
    if (status.is === 'synced')
      return profile.watches.length > 0 && isFirst('synced', i)
        ? [buildKlogLine(status.at, 'I', 'shared_informer.go:409 "Caches are synced"'), ...attempting(status.at + 1)]
        : [];
    if (status.is === 'leader')
      return isElected && isFirst('leader', i) ? leaseAcquiredLines(profile, status, lock) : [];
    if (status.is === 'lost') return leaseLostLines(profile, status, lock);
    const hasLed = statuses.slice(0, i).some(({ is }) => is === 'leader');
    return status.says === 'Failed to watch'
      ? reflectorErrorLines(profile, status, end, key)
      : leaseErrorLines(status, end, lock, hasLed, key);
  }

  return (until) => {
    const version = `v${resolveKubernetesVersion(image)}`;
    const startupLines = profile.startupLines.map(([after, severity, text]) =>
      buildKlogLine(since + after, severity, text.replace('VERSION', version)),
    );
    const others = statuses.flatMap((status, i) => linesOf(status, i, Math.min(statuses[i + 1]?.at ?? until, until)));
    return [...startupLines, ...(profile.watches.length > 0 ? [] : attempting(since + 780)), ...others]
      .filter(({ at }) => at <= until)
      .sort((a, b) => a.at - b.at);
  };
}

// etcd's HTTP endpoints: /health, /livez, /readyz, /version and a subset of /metrics.
import { databaseSize, type EtcdRequestContext, isLearner, storageVersionOf } from '#kubernetes/etcd/server/index.ts';
import type { WebRequest, WebResponse } from '#lib/wire/index.ts';

type Check = readonly [name: string, problem: string | undefined];

/** Lists each check with its result, or only `ok` if all pass and verbose output was not requested. */
function healthCheckResponse(checks: readonly Check[], isVerbose: boolean): WebResponse {
  const lines = checks
    .map(([name, problem]) => (problem === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${problem}\n`))
    .join('');
  if (checks.some(([, problem]) => problem !== undefined)) return { status: 503, body: `${lines}\n` };
  return { status: 200, body: `${isVerbose ? lines : ''}ok\n` };
}

function healthOf({ leader, etcd }: EtcdRequestContext, isSerializable: boolean): WebResponse {
  const reason = etcd.state.alarms ? 'ALARM NOSPACE' : leader === undefined && !isSerializable ? 'RAFT NO LEADER' : '';
  const body = JSON.stringify({ health: String(reason === ''), reason });
  return reason === '' ? { status: 200, body } : { status: 503, body: `${body}\n` };
}

function metricsOf(serving: EtcdRequestContext): string {
  const { used, size } = databaseSize(serving);
  const { leader, member, quota, etcd } = serving;
  const gauges: readonly (readonly [name: string, help: string, value: number])[] = [
    ['etcd_debugging_mvcc_keys_total', 'Total number of keys.', Object.keys(etcd.state.keys).length],
    ['etcd_mvcc_db_total_size_in_bytes', 'Total size of the underlying database physically allocated in bytes.', size],
    [
      'etcd_mvcc_db_total_size_in_use_in_bytes',
      'Total size of the underlying database logically in use in bytes.',
      used,
    ],
    [
      'etcd_server_has_leader',
      'Whether or not a leader exists. 1 is existence, 0 is not.',
      Number(leader !== undefined),
    ],
    [
      'etcd_server_is_leader',
      'Whether or not this member is a leader. 1 if is, 0 otherwise.',
      Number(leader === member),
    ],
    [
      'etcd_server_is_learner',
      'Whether or not this member is a learner. 1 if is, 0 otherwise.',
      Number(isLearner(serving)),
    ],
    ['etcd_server_quota_backend_bytes', 'Current backend storage quota size in bytes.', quota],
  ];
  return gauges
    .map(([name, help, value]) => `# HELP ${name} ${help}\n# TYPE ${name} gauge\n${name} ${value}\n`)
    .join('');
}

export function handleEtcdHttpRequest(serving: EtcdRequestContext | undefined, { path }: WebRequest): WebResponse {
  const [pathname = '/', search = ''] = path.split('?');
  const query = new URLSearchParams(search);
  if (pathname === '/version') {
    const storage = serving ? storageVersionOf(serving.version) : 'unknown';
    const etcdcluster = serving ? storage : 'not_decided';
    return { status: 200, body: JSON.stringify({ etcdserver: serving?.version ?? '', etcdcluster, storage }) };
  }

  if (!serving) return { status: 503, body: '' };
  if (pathname === '/metrics')
    return { status: 200, body: metricsOf(serving), headers: { 'Content-Type': 'text/plain; version=0.0.4' } };
  if (pathname === '/health') return healthOf(serving, query.get('serializable') === 'true');

  const readable: Check = ['serializable_read', undefined];
  if (pathname === '/livez') return healthCheckResponse([readable], query.has('verbose'));

  const linearizableRead: Check = [
    'linearizable_read',
    serving.leader === undefined ? 'etcdserver: request timed out' : undefined,
  ];
  const nonLearner: Check = ['non_learner', isLearner(serving) ? 'not supported for learner' : undefined];
  if (pathname === '/readyz')
    return healthCheckResponse(
      [readable, linearizableRead, nonLearner, ['data_corruption', undefined]],
      query.has('verbose'),
    );

  return { status: 404, body: '404 page not found\n' };
}

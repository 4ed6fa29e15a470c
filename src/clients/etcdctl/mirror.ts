// etcdctl make-mirror: copies keys from one etcd cluster to another, then replicates later changes.

import type { EtcdWatchResponse, RangeResponse, RequestOp } from '#lib/wire/etcd.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { type CobraAction, CobraError } from '../cobra/index.ts';
import { createEtcdClient, invokeEtcdRpc } from './client.ts';
import { badArguments } from './failures.ts';
import { getPrefixRangeEnd, toByteString } from './kv.ts';

const pollIntervalMs = 1_000;
/** Interval in ms at which the number of written keys is printed. */
const reportIntervalMs = 30_000;

type Change = NonNullable<EtcdWatchResponse['events']>[number];

/** Groups changes by revision, so that each source transaction is replayed as one transaction. */
function groupByRevision(changes: readonly Change[]): Change[][] {
  const groups: Change[][] = [];
  for (const change of changes) {
    const last = groups.at(-1);
    if (last?.[0]?.kv.mod_revision === change.kv.mod_revision) last?.push(change);
    else groups.push([change]);
  }
  return groups;
}

export const makeMirror: CobraAction = function* (context) {
  const { args, flags, call } = context;
  const [destination, ...more] = args;
  if (destination === undefined || more.length > 0) throw badArguments('make-mirror takes one destination argument');
  const sourceClient = createEtcdClient(context);
  const destinationClient = createEtcdClient(context, 'etcd-client', { endpoints: [destination], prefix: 'dest-' });
  const prefix = toByteString(flags.string('prefix'));
  const given = toByteString(flags.string('dest-prefix'));
  const isBare = flags.bool('no-dest-prefix');
  if (isBare && given !== '')
    throw badArguments('`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one');
  const renamed = (key: string): string => key.replace(prefix, () => (isBare ? '' : given || prefix));
  const range = { key: prefix || '\0', range_end: prefix === '' ? '\0' : getPrefixRangeEnd(prefix) };
  const now = (): number => call.shell.machine.now();
  let written = 0;
  let reported = now();
  let next = flags.int('rev');

  function* write(changes: readonly Change[]): ShellProgram<void> {
    if (changes.length === 0) return;
    const success = changes.map(
      ({ type, kv }): RequestOp =>
        type === 'DELETE'
          ? { request_delete_range: { key: renamed(kv.key) } }
          : { request_put: { key: renamed(kv.key), value: kv.value ?? '' } },
    );
    yield* invokeEtcdRpc(destinationClient, 'KV/Txn', { compare: [], success, failure: [] });
    written += changes.length;
  }

  if (next === 0) {
    const { header, kvs = [] } = yield* invokeEtcdRpc<RangeResponse>(sourceClient, 'KV/Range', range);
    for (const { key, value } of kvs) yield* invokeEtcdRpc(destinationClient, 'KV/Put', { key: renamed(key), value });
    written = kvs.length;
    next = (header.revision ?? 0) + 1;
  }
  for (;;) {
    const response = yield* invokeEtcdRpc<EtcdWatchResponse>(sourceClient, 'Watch/Watch', {
      ...range,
      start_revision: next,
    });
    if (response.compact_revision !== undefined)
      throw new CobraError('etcdserver: mvcc: required revision has been compacted');
    next = (response.header.revision ?? 0) + 1;
    for (const changes of groupByRevision(response.events ?? [])) yield* write(changes);
    if (now() - reported >= reportIntervalMs) {
      call.out.push(`${written}\n`);
      reported = now();
    }
    yield* call.out.drain();
    yield { for: 'change', until: now() + pollIntervalMs };
  }
};

// etcdctl check perf: writes keys for one minute and evaluates the performance.
import { getOwn } from '#lib/json.ts';
import { seededInt } from '#lib/sim/index.ts';
import type { DeleteRangeResponse, RangeResponse } from '#lib/wire/etcd.ts';
import { networkEnvironmentOf, type ShellProgram } from '#linux/shell/index.ts';
import { type CobraAction, CobraError } from '../cobra/index.ts';
import { createEtcdClient, deadlineOf, type EtcdctlClient, invokeEtcdRpc, tryEtcdRpc } from './client.ts';
import { getPrefixRangeEnd, toByteString } from './kv.ts';

/** The target writes per second for each --load value. */
const loads: Readonly<Record<string, number>> = {
  s: 150,
  small: 150,
  m: 1000,
  medium: 1000,
  l: 8000,
  large: 8000,
  xl: 15_000,
  xLarge: 15_000,
};

/** The maximum writes per second that the simulated disks sustain. */
const maxWritesPerSecond = 3_200;
const duration = 60;
const value = '\0'.repeat(1024);

function formatProgressBar(columns: number): string {
  const before = `${duration} / ${duration} [`;
  const after = '] 100.00% 1 p/s';
  return `${before}${'-'.repeat(Math.max(columns - before.length - after.length - 1, 1))}>${after}\n`;
}

/** Writes one key per second in place of the full load, since the keys are never read. */
function* generateLoad(client: EtcdctlClient, prefix: string): ShellProgram<Map<string, number>> {
  const { shell, out } = client.context.call;
  const errors = new Map<string, number>();
  for (let second = 0; second < duration; second += 1) {
    const result = yield* tryEtcdRpc(client, 'KV/Put', { key: `${prefix}${second}`, value }, deadlineOf(client));
    if ('failure' in result) errors.set(result.failure.desc, (errors.get(result.failure.desc) ?? 0) + 1);
    yield* out.drain();
    yield { for: 'instant', at: shell.machine.now() + 1000 };
  }
  return errors;
}

export const checkPerf: CobraAction = function* (context) {
  const { call, flags } = context;
  const name = flags.string('load');
  const requested = getOwn(loads, name);
  if (requested === undefined) throw new CobraError(`unknown load option ${name}`, 4);

  const client = createEtcdClient(context);
  const prefix = flags.string('prefix');
  const range = { key: toByteString(prefix), range_end: getPrefixRangeEnd(toByteString(prefix)) };
  const existing = yield* invokeEtcdRpc<RangeResponse>(client, 'KV/Range', { ...range, limit: 1 });
  if (existing.kvs)
    throw new CobraError(
      `prefix ${JSON.stringify(prefix)} has keys. Delete with 'etcdctl del --prefix ${prefix}' first`,
      3,
    );

  const errors = yield* generateLoad(client, range.key);
  call.err.push(formatProgressBar(call.shell.machine.columns ?? 100));

  const { header } = yield* invokeEtcdRpc<DeleteRangeResponse>(client, 'KV/DeleteRange', range);
  const print = (line: string): void => call.out.push(`${line}\n`);
  if (flags.bool('auto-compact')) {
    print(`Compacting with revision ${header.revision}`);
    yield* invokeEtcdRpc(client, 'KV/Compact', { revision: header.revision });
    print(`Compacted with revision ${header.revision}`);
  }

  if (flags.bool('auto-defrag')) {
    for (const endpoint of client.endpoints) {
      print(`Defragmenting ${JSON.stringify(endpoint)}`);
      yield* invokeEtcdRpc({ ...client, endpoints: [endpoint] }, 'Maintenance/Defragment', {});
      print(`Defragmented ${JSON.stringify(endpoint)}`);
    }
  }

  // A load beyond the disk's capacity queues up and increases latency.
  const isBusy = requested > maxWritesPerSecond;
  const jitter = (most: number, subject: string): number =>
    seededInt(most, call.shell.machine.now(), networkEnvironmentOf(call).address, subject) / 1_000_000;
  const slowest = (isBusy ? 0.6 : 0.02) + jitter(80_000, 'slowest');
  const deviation = (isBusy ? 0.05 : 0.001) + jitter(2_000, 'deviation');
  const rate =
    Math.min(requested, maxWritesPerSecond) + (isBusy ? seededInt(200, call.shell.machine.now(), 'rate') : 0);
  if (errors.size > 0) print('FAIL: too many errors');
  for (const [error, count] of errors) print(`FAIL: ERROR(${error}) -> ${count}`);
  print(isBusy ? `FAIL: Throughput too low: ${rate} writes/s` : `PASS: Throughput is ${rate} writes/s`);
  print(`${slowest > 0.5 ? 'Slowest request took too long:' : 'PASS: Slowest request took'} ${slowest.toFixed(6)}s`);
  print(`PASS: Stddev is ${deviation.toFixed(6)}s`);

  const isGood = errors.size === 0 && !isBusy;
  if (isGood) return print('PASS');

  print('FAIL');
  throw new CobraError('');
};

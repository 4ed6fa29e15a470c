// etcdctl lock and elect: the first client to request a name holds it for as long as it renews its lease.

import type { EtcdId, EtcdKeyValue, LeaseResponse, RangeRequest, RangeResponse, TxnResponse } from '#lib/wire/etcd.ts';
import { deriveCall, ShellInterrupted, type ShellProgram } from '#linux/shell/index.ts';
import { type CobraAction, type CobraContext, CobraError } from '../cobra/index.ts';
import { createEtcdClient, type EtcdctlClient, invokeEtcdRpc } from './client.ts';
import { badArguments } from './failures.ts';
import { formatRangeResponse, getOutputOptions, getPrefixRangeEnd, toByteString } from './kv.ts';
import { fromByteString } from './print.ts';

/** Maximum wait in ms between polls, because this host is not notified of writes made elsewhere. */
const pollIntervalMs = 1_000;
const defaultTTL = 60;

interface Session {
  client: EtcdctlClient;
  lease: EtcdId;
}

function* openSession(client: EtcdctlClient, TTL: number): ShellProgram<Session> {
  const { ID } = yield* invokeEtcdRpc<LeaseResponse>(client, 'Lease/LeaseGrant', { TTL });
  return { client, lease: ID };
}

/** Waits for a change or the poll interval, then renews the lease. Returns false if it has expired. */
function* waitAndRenew({ client, lease }: Session): ShellProgram<boolean> {
  const { shell, out } = client.context.call;
  yield* out.drain();
  yield { for: 'change', until: shell.machine.now() + pollIntervalMs };
  return (yield* invokeEtcdRpc<LeaseResponse>(client, 'Lease/LeaseKeepAlive', { ID: lease })).TTL > 0;
}

const keyRangeUnder = (name: string): Pick<RangeRequest, 'key' | 'range_end'> => ({
  key: toByteString(`${name}/`),
  range_end: getPrefixRangeEnd(toByteString(`${name}/`)),
});

/** Fetches the current holder: the oldest key under the name. */
function* fetchHolder(
  client: EtcdctlClient,
  name: string,
): ShellProgram<{ response: RangeResponse; kv: EtcdKeyValue | undefined }> {
  const response = yield* invokeEtcdRpc<RangeResponse>(client, 'KV/Range', {
    ...keyRangeUnder(name),
    limit: 1,
    sort_order: 'ASCEND',
    sort_target: 'CREATE',
  });
  return { response, kv: response.kvs?.[0] };
}

/** Joins the queue for the name and waits until this session is first. */
function* acquire(session: Session, name: string, value: string): ShellProgram<{ key: string; revision: number }> {
  const { client, lease } = session;
  const key = toByteString(`${name}/${lease}`);
  const { header } = yield* invokeEtcdRpc<TxnResponse>(client, 'KV/Txn', {
    compare: [{ result: '=', target: 'CREATE', key, with: 0 }],
    success: [{ request_put: { key, value: toByteString(value), lease } }],
    failure: [],
  });
  while ((yield* fetchHolder(client, name)).kv?.key !== key)
    if (!(yield* waitAndRenew(session))) throw new CobraError('mutex: session is expired');
  return { key, revision: header.revision ?? 0 };
}

const release = ({ client }: Session, key: string): ShellProgram<object> =>
  invokeEtcdRpc(client, 'KV/DeleteRange', { key });

/** Holds the name until the command is interrupted. */
function* hold(session: Session, key: string, expired: string): ShellProgram<void> {
  const { client } = session;
  const response = yield* invokeEtcdRpc<RangeResponse>(client, 'KV/Range', { key });
  client.context.call.out.push(formatRangeResponse(response, getOutputOptions(client.context)));
  try {
    while (yield* waitAndRenew(session));
  } catch (error) {
    if (!(error instanceof ShellInterrupted)) throw error;
    yield* release(session, key);
    return;
  }
  throw new CobraError(expired);
}

/** Runs the command given after the lock name, with the lock's details in its environment. */
function* runWithEnv(
  { call }: CobraContext,
  command: readonly string[],
  env: Readonly<Record<string, string>>,
): ShellProgram<number> {
  const child = call.shell.subshell();
  for (const [name, value] of Object.entries(env)) {
    child.variables.set(name, value);
    child.variables.mark(name, { exported: true });
  }
  const { input, out, err } = deriveCall(call, {});
  return yield* child.call([...command], { input, out, err, more: new Map() });
}

export const lock: CobraAction = function* (context) {
  const [name, ...command] = context.args;
  if (name === undefined) throw badArguments('lock takes a lock name argument and an optional command to execute');

  const session = yield* openSession(createEtcdClient(context), context.flags.int('ttl'));
  const { key, revision } = yield* acquire(session, name, '');
  if (command.length === 0) return yield* hold(session, key, 'session expired');

  const status = yield* runWithEnv(context, command, {
    ETCD_LOCK_KEY: fromByteString(key),
    ETCD_LOCK_REV: String(revision),
  });
  yield* release(session, key);
  if (status !== 0) throw new CobraError(`exit status ${status}`, status);
};

/** Prints the current leader and every later one. */
function* observe(session: Session, name: string): ShellProgram<void> {
  const { context } = session.client;
  let displayed = '';
  try {
    do {
      const { response, kv } = yield* fetchHolder(session.client, name);
      const now = kv ? `${kv.key} ${kv.mod_revision}` : displayed;
      if (now !== displayed) context.call.out.push(formatRangeResponse(response, getOutputOptions(context)));
      displayed = now;
    } while (yield* waitAndRenew(session));
  } catch (error) {
    if (!(error instanceof ShellInterrupted)) throw error;
    return;
  }
  throw new CobraError('elect: observer lost');
}

export const elect: CobraAction = function* (context) {
  const { args, flags } = context;
  const [name, proposal, ...more] = args;
  if (name === undefined || more.length > 0)
    throw badArguments('elect takes one election name argument and an optional proposal argument');

  const listens = flags.bool('listen');
  if (proposal === undefined && !listens) throw badArguments('no proposal argument but -l not set');
  if (proposal !== undefined && listens) throw badArguments('proposal given but -l is set');

  const session = yield* openSession(createEtcdClient(context), defaultTTL);
  if (proposal === undefined) return yield* observe(session, name);

  const { key } = yield* acquire(session, name, proposal);
  yield* hold(session, key, 'elect: session expired');
};

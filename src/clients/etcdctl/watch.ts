// etcdctl watch: streams changes to keys.

import type { EtcdWatchRequest, EtcdWatchResponse } from '#lib/wire/etcd.ts';
import { deriveCall, type ShellProgram } from '#linux/shell/index.ts';
import { type CobraAction, type CobraContext, CobraError } from '../cobra/index.ts';
import { createEtcdClient, invokeEtcdRpc } from './client.ts';
import { badArguments } from './failures.ts';
import { formatOutput, getOutputOptions, getPrefixRangeEnd, toByteString } from './kv.ts';
import {
  type EtcdOutputOptions,
  field,
  formatJsonLine,
  fromByteString,
  headerFields,
  kvFields,
  kvLines,
} from './print.ts';

type Event = NonNullable<EtcdWatchResponse['events']>[number];

/** Maximum wait in ms between polls, because this host is not notified of writes made elsewhere. */
const pollIntervalMs = 1_000;

const withDefaultValue = ({ kv }: Event) => ({ value: '', ...kv });

function formatWatchResponse({ header, events = [] }: EtcdWatchResponse, outputOptions: EtcdOutputOptions): string {
  const lines = (event: Event): string =>
    `${event.type ?? 'PUT'}\n${event.prev_kv ? kvLines(event.prev_kv, outputOptions) : ''}${kvLines(withDefaultValue(event), outputOptions)}`;
  const fields = (event: Event): string =>
    `${field('Type', event.type ?? 'PUT')}${event.prev_kv ? kvFields('Prev', event.prev_kv, outputOptions.isHex) : ''}${kvFields('', event.kv, outputOptions.isHex)}`;
  return formatOutput(outputOptions, {
    simple: () => events.map(lines).join(''),
    json: () => formatJsonLine({ Header: header, Events: events, CompactRevision: 0, Canceled: false, Created: false }),
    fields: () => headerFields(header, outputOptions.isHex) + events.map(fields).join(''),
  });
}

/** Runs the command after `--` once per event, with the event in ETCD_WATCH_* variables. */
function* execForEvents(
  { call }: CobraContext,
  command: readonly string[],
  { header, events = [] }: EtcdWatchResponse,
): ShellProgram<void> {
  const { shell } = call;
  for (const event of events) {
    const commonFields = {
      REVISION: String(header.revision),
      EVENT_TYPE: `"${event.type ?? 'PUT'}"`,
      KEY: JSON.stringify(fromByteString(event.kv.key)),
      VALUE: JSON.stringify(fromByteString(event.kv.value ?? '')),
    };
    const child = shell.subshell();
    for (const [name, value] of Object.entries(commonFields)) {
      child.variables.set(`ETCD_WATCH_${name}`, value);
      child.variables.mark(`ETCD_WATCH_${name}`, { exported: true });
    }
    const { input, out, err } = deriveCall(call, {});
    const status = yield* child.call([...command], { input, out, err, more: new Map() });
    if (status === 0) continue;
    call.err.push(`command [${command.map((word) => JSON.stringify(word)).join(' ')}] error (exit status ${status})\n`);
    throw new CobraError('');
  }
}

function parseWatchArgs({ call, args }: CobraContext): { keys: readonly string[]; command: readonly string[] } {
  const { ETCDCTL_WATCH_KEY: key = '', ETCDCTL_WATCH_RANGE_END: end = '' } = call.env;
  if (key === '' && end !== '')
    throw badArguments(`ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END=${JSON.stringify(end)}`);

  const dash = call.args.indexOf('--');
  const command = dash < 0 ? [] : call.args.slice(dash + 1);
  if (dash >= 0 && command.length === 0)
    throw badArguments('bad number of arguments (found separator --, but no commands)');

  const typed = args.slice(0, args.length - command.length);
  if (key !== '' && typed.length > 0) throw badArguments('bad number of arguments (found conflicting environment key)');

  const keys = key === '' ? typed : [key, end].filter(Boolean);
  if (keys.length === 0) throw badArguments('bad number of arguments');

  return { keys, command };
}

export const watch: CobraAction = function* (context) {
  const { flags, call } = context;
  const { keys, command } = parseWatchArgs(context);
  const [key = '', end] = keys.map(toByteString);
  if (end !== undefined && flags.bool('prefix'))
    throw badArguments('`range_end` and `--prefix` are mutually exclusive');

  const findPrefixEnd = () => {
    if (flags.bool('prefix')) return key === '' ? '\0' : getPrefixRangeEnd(key);
    return undefined;
  };
  const range = end ?? findPrefixEnd();
  const request: EtcdWatchRequest = {
    key: key || '\0',
    ...(range === undefined ? {} : { range_end: range }),
    prev_kv: flags.bool('prev-kv'),
  };
  const client = createEtcdClient(context);
  let next = flags.int('rev') || undefined;
  for (;;) {
    const response = yield* invokeEtcdRpc<EtcdWatchResponse>(client, 'Watch/Watch', {
      ...request,
      ...(next === undefined ? {} : { start_revision: next }),
    });
    if (response.compact_revision !== undefined) {
      call.err.push('watch was canceled (etcdserver: mvcc: required revision has been compacted)\n');
      throw new CobraError('watch is canceled by the server', 5);
    }
    if (response.events) {
      call.out.push(formatWatchResponse(response, getOutputOptions(context)));
      if (command.length > 0) yield* execForEvents(context, command, response);
    }
    next = (response.header.revision ?? 0) + 1;
    yield* call.out.drain();
    yield { for: 'change', until: call.shell.machine.now() + pollIntervalMs };
  }
};

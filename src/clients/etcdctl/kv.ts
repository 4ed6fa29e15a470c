// The etcdctl get, put, del and compaction commands.

import type {
  DeleteRangeRequest,
  DeleteRangeResponse,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
} from '#lib/wire/etcd.ts';
import { readAll, type ShellProgram, toBytes } from '#linux/shell/index.ts';
import { type CobraAction, type CobraContext, CobraError } from '../cobra/index.ts';
import { createEtcdClient, invokeEtcdRpc } from './client.ts';
import { badArguments } from './failures.ts';
import { type EtcdOutputOptions, field, formatJsonLine, headerFields, kvFields, kvLines } from './print.ts';
import { clientVersionOf } from './settings.ts';

export const toByteString = (text: string): string => Buffer.from(toBytes(text)).toString('latin1');

export const getOutputOptions = ({ app, flags }: CobraContext): EtcdOutputOptions => ({
  clientVersion: clientVersionOf({ app }),
  format: flags.string('write-out'),
  isHex: flags.bool('hex'),
});

/** Runs the printer for the requested output format. Fails with exit code 4 if the command has none for that format. */
export function formatOutput(
  { format }: EtcdOutputOptions,
  texts: Readonly<Partial<Record<string, () => string>>>,
): string {
  const text = texts[format];
  if (!text) throw new CobraError(`${format} not supported as output format`, 4);
  return text();
}

/** Returns the first key that sorts after all keys with this prefix. */
export function getPrefixRangeEnd(prefix: string): string {
  const kept = prefix.replace(/\xff+$/, '');
  return kept === '' ? '\0' : kept.slice(0, -1) + String.fromCharCode(kept.charCodeAt(kept.length - 1) + 1);
}

/** Returns the key range selected by the arguments and --prefix or --from-key. */
function rangeOf({ flags, args }: CobraContext): { key: string; range_end?: string } {
  const prefix = flags.bool('prefix');
  const fromKey = flags.bool('from-key');
  if (prefix && fromKey) throw badArguments('`--prefix` and `--from-key` cannot be set at the same time, choose one');
  const [key = '', end] = args.map(toByteString);
  if (end !== undefined && (prefix || fromKey))
    throw badArguments('too many arguments, only accept one argument when `--prefix` or `--from-key` is set');
  if (prefix || fromKey) return { key: key || '\0', range_end: prefix && key !== '' ? getPrefixRangeEnd(key) : '\0' };
  return end === undefined ? { key } : { key, range_end: end };
}

export function isSerializable(option: string): boolean {
  if (option !== 's' && option !== 'l') throw new CobraError('unknown consistency flag "l"', 4);
  return option === 's';
}

const orders = ['ASCEND', 'DESCEND'] as const;
const targets = { CREATE: 'CREATE', KEY: 'KEY', MODIFY: 'MOD', VALUE: 'VALUE', VERSION: 'VERSION' } as const;

function sortingOf({ flags }: CobraContext): Pick<RangeRequest, 'sort_order' | 'sort_target'> {
  const order = flags.string('order');
  const target = flags.string('sort-by');
  const found = orders.find((each) => each === order.toUpperCase());
  if (order !== '' && !found) throw new CobraError(`bad sort order ${order}`, 4);
  if (target !== '' && !Object.hasOwn(targets, target.toUpperCase()))
    throw new CobraError(`bad sort target ${target}`, 4);
  return {
    ...(found ? { sort_order: found } : {}),
    ...(target === '' ? {} : { sort_target: targets[target.toUpperCase() as keyof typeof targets] }),
  };
}

function revisionsOf({ flags }: CobraContext): Partial<RangeRequest> {
  const minCreate = flags.int('min-create-rev');
  const maxCreate = flags.int('max-create-rev');
  const minMod = flags.int('min-mod-rev');
  const maxMod = flags.int('max-mod-rev');
  if (maxCreate > 0 && minCreate > maxCreate)
    throw new CobraError(`getMinCreateRev(=${minCreate}) > getMaxCreateRev(=${maxCreate})`, 4);
  if (maxMod > 0 && minMod > maxMod) throw new CobraError(`getMinModRev(=${minMod}) > getMaxModRev(=${maxMod})`, 4);
  return {
    min_create_revision: minCreate,
    max_create_revision: maxCreate,
    min_mod_revision: minMod,
    max_mod_revision: maxMod,
  };
}

export function buildRangeRequest(context: CobraContext): RangeRequest {
  const { flags, args } = context;
  if (args.length === 0)
    throw badArguments('get command needs one argument as key and an optional argument as range_end');
  const range = rangeOf(context);
  if (flags.bool('keys-only') && flags.bool('count-only'))
    throw badArguments('`--keys-only` and `--count-only` cannot be set at the same time, choose one');
  return {
    ...range,
    serializable: isSerializable(flags.string('consistency')),
    limit: flags.int('limit'),
    revision: flags.int('rev'),
    ...sortingOf(context),
    keys_only: flags.bool('keys-only'),
    count_only: flags.bool('count-only'),
    ...revisionsOf(context),
  };
}

export function formatRangeResponse(response: RangeResponse, outputOptions: EtcdOutputOptions): string {
  const { header, kvs = [], more = false, count = 0 } = response;
  return formatOutput(outputOptions, {
    simple: () => kvs.map((kv) => kvLines(kv, outputOptions)).join(''),
    json: () => formatJsonLine(response),
    fields: () =>
      `${headerFields(header, outputOptions.isHex)}${kvs.map((kv) => kvFields('', kv, outputOptions.isHex)).join('')}${field('More', more)}${field('Count', count)}`,
  });
}

export const get: CobraAction = function* (context) {
  const request = buildRangeRequest(context);
  const response = yield* invokeEtcdRpc<RangeResponse>(createEtcdClient(context), 'KV/Range', request);
  const outputOptions = getOutputOptions(context);
  if (request.count_only && outputOptions.format !== 'fields')
    throw badArguments('--count-only is only for `--write-out=fields`');
  const isValueOnly = context.flags.bool('print-value-only');
  if (isValueOnly && outputOptions.format !== 'simple')
    throw badArguments('print-value-only is only for `--write-out=simple`');
  context.call.out.push(formatRangeResponse(response, { ...outputOptions, isValueOnly }));
};

/** `input` supplies the value when there is no value argument. */
export function* buildPutRequest(
  { flags, args }: CobraContext,
  input?: () => ShellProgram<string>,
): ShellProgram<PutRequest> {
  const needs = badArguments('put command needs 1 argument and input from stdin or 2 arguments');
  const [key, word] = args;
  if (key === undefined) throw needs;

  const keeps = flags.bool('ignore-value');
  if (keeps && word !== undefined) throw badArguments("put command needs only 1 argument when 'ignore-value' is set");

  const value = keeps ? '' : (word ?? (input ? yield* input() : ''));
  if (!keeps && word === undefined && value === '') throw needs;

  const lease = flags.string('lease');
  if (!/^-?[0-9a-f]+$/i.test(lease))
    throw badArguments(
      `bad lease ID (strconv.ParseInt: parsing ${JSON.stringify(lease)}: invalid syntax), expecting ID in Hex`,
    );

  return {
    key: toByteString(key),
    value: toByteString(value),
    ...(/^0+$/.test(lease) ? {} : { lease: lease.toLowerCase() }),
    prev_kv: flags.bool('prev-kv'),
    ignore_value: keeps,
    ignore_lease: flags.bool('ignore-lease'),
  };
}

export function formatPutResponse(response: PutResponse, outputOptions: EtcdOutputOptions): string {
  const { header, prev_kv: prev } = response;
  return formatOutput(outputOptions, {
    simple: () => `OK\n${prev ? kvLines(prev, outputOptions) : ''}`,
    json: () => formatJsonLine(response),
    fields: () => headerFields(header, outputOptions.isHex) + (prev ? kvFields('Prev', prev, outputOptions.isHex) : ''),
  });
}

export const put: CobraAction = function* (context) {
  const request = yield* buildPutRequest(context, () => readAll(context.call.input));
  context.call.out.push(
    formatPutResponse(
      yield* invokeEtcdRpc<PutResponse>(createEtcdClient(context), 'KV/Put', request),
      getOutputOptions(context),
    ),
  );
};

export function buildDeleteRequest(context: CobraContext): DeleteRangeRequest {
  const { args, flags } = context;
  if (args.length === 0 || args.length > 2)
    throw badArguments('del command needs one argument as key and an optional argument as range_end');
  return { ...rangeOf(context), prev_kv: flags.bool('prev-kv') };
}

export function formatDeleteResponse(response: DeleteRangeResponse, outputOptions: EtcdOutputOptions): string {
  const { header, deleted = 0, prev_kvs: prevs = [] } = response;
  return formatOutput(outputOptions, {
    simple: () => `${deleted}\n${prevs.map((kv) => kvLines(kv, outputOptions)).join('')}`,
    json: () => formatJsonLine(response),
    fields: () =>
      `${headerFields(header, outputOptions.isHex)}${field('Deleted', deleted)}${prevs.map((kv) => kvFields('Prev', kv, outputOptions.isHex)).join('')}`,
  });
}

/** Delay in ms that lets the user cancel a range deletion. */
const rangeDeleteDelayMs = 2_000;

export const del: CobraAction = function* (context) {
  const { args, flags, call } = context;
  const request = buildDeleteRequest(context);
  if (args.length === 2 && !flags.bool('range')) {
    call.err.push(
      `Warning: Keys between ${JSON.stringify(args[0])} and ${JSON.stringify(args[1])} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.\n`,
    );
    yield { for: 'instant', at: call.shell.machine.now() + rangeDeleteDelayMs };
  }
  call.out.push(
    formatDeleteResponse(
      yield* invokeEtcdRpc<DeleteRangeResponse>(createEtcdClient(context), 'KV/DeleteRange', request),
      getOutputOptions(context),
    ),
  );
};

export const compaction: CobraAction = function* (context) {
  const [revision, ...more] = context.args;
  if (revision === undefined || more.length > 0) throw badArguments('compaction command needs 1 argument');
  if (!/^-?\d+$/.test(revision))
    throw new CobraError(`strconv.ParseInt: parsing ${JSON.stringify(revision)}: invalid syntax`);
  yield* invokeEtcdRpc(createEtcdClient(context), 'KV/Compact', { revision: Number(revision) });
  context.call.out.push(`compacted revision ${revision}\n`);
};

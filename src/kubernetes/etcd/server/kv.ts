// etcdserverpb.KV and Watch: ranges, puts, deletes, transactions, compaction and watches.
import type {
  DeleteRangeRequest,
  DeleteRangeResponse,
  EtcdCompare,
  EtcdKeyValue,
  EtcdWatchRequest,
  EtcdWatchResponse,
  PutRequest,
  PutResponse,
  RangeRequest,
  RangeResponse,
  ResponseOp,
  TxnRequest,
  TxnResponse,
} from '#lib/wire/etcd.ts';
import { CompactedError, type Etcd, type EtcdOperation, type KeyValue } from '../store.ts';
import { etcdErrors } from './errors.ts';
import { leaseId, leaseNumber } from './lease.ts';
import { type EtcdRequestContext, responseHeader } from './requestContext.ts';
import { checkQuota, recordAllocatedSize } from './size.ts';

const maxRequestBytes = 1_572_864;

/** A range end of `\0` means no upper bound. */
const endOf = (end: string | undefined): string | undefined => (end === '\0' ? undefined : end);

const isInRange =
  ({ key, range_end: end }: { key: string; range_end?: string }) =>
  ({ key: other }: { key: string }): boolean =>
    end === undefined ? other === key : other >= key && (endOf(end) === undefined || other < end);

function toWireKeyValue({ bytesOf }: EtcdRequestContext, kv: KeyValue, keysOnly = false): EtcdKeyValue {
  const { key, createRevision, modRevision, version, value, lease } = kv;
  return {
    key,
    create_revision: createRevision,
    mod_revision: modRevision,
    version,
    value: keysOnly ? '' : bytesOf(value),
    ...(lease === undefined ? {} : { lease: leaseId(lease) }),
  };
}

function kvsOf(etcd: Etcd, request: { key: string; range_end?: string }): KeyValue[] {
  const { key, range_end: end } = request;
  if (end !== undefined) return etcd.between(key, endOf(end));
  const found = etcd.get(key);
  return found ? [found] : [];
}

function kvsAt({ etcd }: EtcdRequestContext, request: RangeRequest): KeyValue[] {
  const { revision = 0 } = request;
  if (revision > etcd.revision) throw etcdErrors.futureRevision();
  if (revision <= 0) return kvsOf(etcd, request);
  try {
    return etcd.rangeAt('', revision).filter(isInRange(request));
  } catch (error) {
    throw error instanceof CompactedError ? etcdErrors.compacted() : error;
  }
}

const targets: Readonly<
  Record<NonNullable<RangeRequest['sort_target']>, (kv: KeyValue, context: EtcdRequestContext) => string | number>
> = {
  KEY: ({ key }) => key,
  VERSION: ({ version }) => version,
  CREATE: ({ createRevision }) => createRevision,
  MOD: ({ modRevision }) => modRevision,
  VALUE: ({ value }, { bytesOf }) => bytesOf(value),
};

function sorted(
  context: EtcdRequestContext,
  kvs: readonly KeyValue[],
  { sort_order: order, sort_target: target = 'KEY' }: RangeRequest,
): readonly KeyValue[] {
  if (target === 'KEY' && order !== 'DESCEND') return kvs;
  const side = order === 'DESCEND' ? -1 : 1;
  const of = (kv: KeyValue): string | number => targets[target](kv, context);
  return [...kvs].sort((a, b) => (of(a) < of(b) ? -side : of(a) > of(b) ? side : 0));
}

export function range(context: EtcdRequestContext, request: RangeRequest): RangeResponse {
  if (!request.key) throw etcdErrors.emptyKey();
  const all = kvsAt(context, request);
  const {
    min_mod_revision: minMod = 0,
    max_mod_revision: maxMod,
    min_create_revision: minCreate = 0,
    max_create_revision: maxCreate,
    limit = 0,
  } = request;
  const isWithin = ({ modRevision: mod, createRevision: create }: KeyValue): boolean =>
    mod >= minMod && mod <= (maxMod || mod) && create >= minCreate && create <= (maxCreate || create);
  const selected = request.count_only ? [] : sorted(context, all.filter(isWithin), request);
  const kvs = limit > 0 ? selected.slice(0, limit) : selected;
  return {
    header: responseHeader(context),
    ...(kvs.length > 0 ? { kvs: kvs.map((kv) => toWireKeyValue(context, kv, request.keys_only)) } : {}),
    ...(kvs.length < selected.length ? { more: true } : {}),
    ...(all.length > 0 ? { count: all.length } : {}),
  };
}

/**
 * Validates a put and converts it to a store operation. With ignore_value or ignore_lease, the key must exist and the
 * request must omit that field.
 */
function toPutOperation(
  context: EtcdRequestContext,
  { key, value = '', lease, ignore_value: keepsValue, ignore_lease: keepsLease }: PutRequest,
): EtcdOperation {
  const { etcd } = context;
  if (!key) throw etcdErrors.emptyKey();
  if (keepsValue && value !== '') throw etcdErrors.valueProvided();
  if (keepsLease && lease !== undefined) throw etcdErrors.leaseProvided();
  if (value.length > maxRequestBytes) throw etcdErrors.tooLarge();

  const before = etcd.get(key);
  if ((keepsValue || keepsLease) && !before) throw etcdErrors.keyNotFound();

  const id = keepsLease ? before?.lease : lease === undefined ? undefined : leaseNumber(lease);
  if (id !== undefined && !etcd.state.leases.some((each) => each.id === id)) throw etcdErrors.leaseNotFound();

  return { put: key, value: keepsValue ? before?.value : value, ...(id === undefined ? {} : { lease: id }) };
}

const getPrevKv = (context: EtcdRequestContext, key: string, isRequested = false): Pick<PutResponse, 'prev_kv'> => {
  const found = isRequested ? context.etcd.get(key) : undefined;
  return found ? { prev_kv: toWireKeyValue(context, found) } : {};
};

export function put(context: EtcdRequestContext, request: PutRequest): PutResponse {
  const operation = toPutOperation(context, request);
  checkQuota(context, request.value?.length ?? 0);
  const prev = getPrevKv(context, request.key, request.prev_kv);
  context.etcd.txn([], [operation]);
  return { header: responseHeader(context), ...prev };
}

function planDeleteRange(
  context: EtcdRequestContext,
  request: DeleteRangeRequest,
): { kvs: KeyValue[]; response: Omit<DeleteRangeResponse, 'header'> } {
  if (!request.key) throw etcdErrors.emptyKey();
  const kvs = kvsOf(context.etcd, request);
  return {
    kvs,
    response: {
      ...(kvs.length > 0 ? { deleted: kvs.length } : {}),
      ...(request.prev_kv && kvs.length > 0 ? { prev_kvs: kvs.map((kv) => toWireKeyValue(context, kv)) } : {}),
    },
  };
}

export function deleteRange(context: EtcdRequestContext, request: DeleteRangeRequest): DeleteRangeResponse {
  const { kvs, response } = planDeleteRange(context, request);
  context.etcd.txn(
    [],
    kvs.map(({ key }) => ({ delete: key })),
  );
  return { header: responseHeader(context), ...response };
}

const operands: Readonly<
  Record<EtcdCompare['target'], (kv: KeyValue | undefined, context: EtcdRequestContext) => string | number>
> = {
  VERSION: (kv) => kv?.version ?? 0,
  CREATE: (kv) => kv?.createRevision ?? 0,
  MOD: (kv) => kv?.modRevision ?? 0,
  VALUE: (kv, { bytesOf }) => (kv ? bytesOf(kv.value) : ''),
  LEASE: (kv) => kv?.lease ?? 0,
};

function evaluateCompare(context: EtcdRequestContext, { key, target, result, with: selected }: EtcdCompare): boolean {
  const kv = context.etcd.get(key);
  // A value comparison on a missing key always fails.
  if (!kv && target === 'VALUE') return false;
  const actual = operands[target](kv, context);
  return { '=': actual === selected, '!=': actual !== selected, '<': actual < selected, '>': actual > selected }[
    result
  ];
}

/**
 * Runs a transaction. Its writes share one revision and are applied together; reads that precede the first write see
 * the old state.
 */
export function txn(context: EtcdRequestContext, { compare, success, failure }: TxnRequest): TxnResponse {
  const succeeded = compare.every((each) => evaluateCompare(context, each));
  const steps = succeeded ? success : failure;
  const written = steps.flatMap((step) => ('request_put' in step ? [step.request_put.key] : []));
  const overlaps = steps.some(
    (step) => 'request_delete_range' in step && written.some((key) => isInRange(step.request_delete_range)({ key })),
  );
  if (overlaps || new Set(written).size < written.length) throw etcdErrors.duplicateKey();

  const operations: EtcdOperation[] = [];
  const responseBuilders = steps.map((step): (() => ResponseOp) => {
    if ('request_range' in step) {
      const now = operations.length === 0 ? range(context, step.request_range) : undefined;
      return () => ({ response_range: now ?? range(context, step.request_range) });
    }
    if ('request_put' in step) {
      operations.push(toPutOperation(context, step.request_put));
      const prev = getPrevKv(context, step.request_put.key, step.request_put.prev_kv);
      return () => ({ response_put: { header: responseHeader(context), ...prev } });
    }
    const { kvs, response } = planDeleteRange(context, step.request_delete_range);
    operations.push(...kvs.map(({ key }) => ({ delete: key })));
    return () => ({ response_delete_range: { header: responseHeader(context), ...response } });
  });
  if (operations.length > 0) context.etcd.txn([], operations);

  const responses = responseBuilders.map((response) => response());
  return {
    header: responseHeader(context),
    ...(succeeded ? { succeeded } : {}),
    ...(responses.length > 0 ? { responses } : {}),
  };
}

export function compact(context: EtcdRequestContext, { revision }: { revision: number }): Pick<TxnResponse, 'header'> {
  const { etcd } = context;
  if (revision <= etcd.compactedRevision) throw etcdErrors.compacted();
  if (revision > etcd.revision) throw etcdErrors.futureRevision();
  recordAllocatedSize(context);
  etcd.compact(revision);
  return { header: responseHeader(context) };
}

/** Returns the events since the start revision. The client polls again with the next revision. */
export function watch(context: EtcdRequestContext, request: EtcdWatchRequest): EtcdWatchResponse {
  const { etcd } = context;
  const { start_revision: start } = request;
  if (start === undefined) return { header: responseHeader(context) };
  if (start <= etcd.compactedRevision)
    return { header: responseHeader(context), compact_revision: etcd.compactedRevision };
  const events = etcd
    .eventsAfter(start - 1)
    .filter(({ kv }) => isInRange(request)(kv))
    .map(({ type, kv, prev }) => ({
      ...(type === 'DELETE'
        ? { type, kv: { key: kv.key, mod_revision: kv.modRevision } }
        : { kv: toWireKeyValue(context, kv) }),
      ...(prev && request.prev_kv ? { prev_kv: toWireKeyValue(context, prev) } : {}),
    }));
  return { header: responseHeader(context), ...(events.length > 0 ? { events } : {}) };
}

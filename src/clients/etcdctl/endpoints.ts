// The etcdctl endpoint, alarm and defrag commands, which query or maintain individual members.

import type {
  EtcdAlarmMember,
  EtcdResponseHeader,
  EtcdStatusResponse,
  HashKVResponse,
  MembersResponse,
} from '#lib/wire/etcd.ts';
import type { ShellProgram } from '#linux/shell/index.ts';
import { type CobraAction, type CobraContext, CobraError } from '../cobra/index.ts';
import {
  createEtcdClient,
  deadlineOf,
  type EtcdctlClient,
  type EtcdRpcResult,
  formatElapsed,
  invokeEtcdRpc,
  tryEtcdRpc,
} from './client.ts';
import { badArguments } from './failures.ts';
import { formatOutput, getOutputOptions } from './kv.ts';
import {
  type EtcdOutputOptions,
  field,
  formatJsonLine,
  headerFields,
  humanBytes,
  idField,
  idToDecimal,
  quotedField,
  toProtoJson,
} from './print.ts';
import { formatEtcdTable } from './table.ts';

/** Returns the configured endpoints, or with --cluster the client URLs of all members. */
function* resolveEndpoints(client: EtcdctlClient): ShellProgram<readonly string[]> {
  if (!client.context.flags.bool('cluster')) return client.endpoints;
  const { members } = yield* invokeEtcdRpc<MembersResponse>(
    client,
    'Cluster/MemberList',
    {},
    (reason) => `failed to fetch endpoints from etcd cluster member list: ${reason}`,
  );
  return members.flatMap(({ clientURLs = [] }) => clientURLs);
}

interface Health {
  endpoint: string;
  health: boolean;
  took: string;
  error?: string;
}

const alarmNames = ['NONE', 'NOSPACE', 'CORRUPT'];
const activeAlarms = (alarms: readonly EtcdAlarmMember[]): string =>
  `Active Alarm(s): ${alarms.map(({ alarm }) => `${alarmNames[alarm] ?? 'UNKNOWN'} `).join('')}`;

function* checkHealth(client: EtcdctlClient, endpoint: string, deadline: number): ShellProgram<Health> {
  const own = { ...client, endpoints: [endpoint] };
  const since = client.context.call.shell.machine.now();

  // A linearizable read needs quorum, so any response proves health, whether or not the key exists.
  const found = yield* tryEtcdRpc(own, 'KV/Range', { key: 'health' }, deadline);
  const health = { endpoint, health: false, took: formatElapsed(own, since, endpoint) };
  if ('failure' in found) return { ...health, error: found.failure.desc };

  const result: EtcdRpcResult<{ alarms?: EtcdAlarmMember[] }> = yield* tryEtcdRpc(
    own,
    'Maintenance/Alarm',
    { action: 'GET' },
    deadline,
  );
  if ('failure' in result) return { ...health, error: 'Unable to fetch the alarm list' };

  const { alarms = [] } = result.message;
  return alarms.length > 0 ? { ...health, error: activeAlarms(alarms) } : { ...health, health: true };
}

/** Prints the simple format: healthy endpoints go to stdout, unhealthy ones to stderr. */
function printHealth({ out, err }: CobraContext['call'], all: readonly Health[]): void {
  for (const { endpoint, took: span, error } of all)
    if (error === undefined) out.push(`${endpoint} is healthy: successfully committed proposal: took = ${span}\n`);
    else err.push(`${endpoint} is unhealthy: failed to commit proposal: ${error}\n`);
}

const formatHealth = (all: readonly Health[], outputOptions: EtcdOutputOptions): string =>
  formatOutput(outputOptions, {
    table: () =>
      formatEtcdTable(
        outputOptions.clientVersion,
        ['endpoint', 'health', 'took', 'error'],
        all.map(({ endpoint, health, took: span, error = '' }) => [endpoint, String(health), span, error]),
      ),
    json: () => formatJsonLine(all),
    fields: () =>
      all
        .map(
          ({ endpoint, health, took: span, error }) =>
            `${quotedField('Endpoint', endpoint)}${field('Health', health)}${field('Took', span)}${field('Error', error)}\n`,
        )
        .join(''),
  });

/**
 * Real etcdctl checks all endpoints concurrently and prints in order of response, so they share one deadline and
 * healthy ones come first.
 */
export const health: CobraAction = function* (context) {
  const client = createEtcdClient(context, 'client');
  const endpoints = yield* resolveEndpoints(client);
  const deadline = deadlineOf(client);
  const all: Health[] = [];
  for (const endpoint of endpoints) all.push(yield* checkHealth(client, endpoint, deadline));
  all.sort((a, b) => Number(b.health) - Number(a.health));

  const outputOptions = getOutputOptions(context);
  if (outputOptions.format === 'simple') printHealth(context.call, all);
  else context.call.out.push(formatHealth(all, outputOptions));
  if (all.some(({ error }) => error !== undefined)) throw new CobraError('unhealthy cluster');
};

/** Calls each endpoint in turn. Failures are reported on stderr and omitted from the result. */
function* callEachEndpoint<Message>(
  client: EtcdctlClient,
  method: string,
  request: object,
  action: string,
): ShellProgram<{ responses: [endpoint: string, response: Message][]; error?: string }> {
  const responses: [string, Message][] = [];
  let error: string | undefined;
  for (const endpoint of yield* resolveEndpoints(client)) {
    const result = yield* tryEtcdRpc<Message>({ ...client, endpoints: [endpoint] }, method, request);
    if ('message' in result) responses.push([endpoint, result.message]);
    else {
      error = result.failure.desc;
      client.context.call.err.push(`Failed to get the ${action} of endpoint ${endpoint} (${error})\n`);
    }
  }
  return { responses, ...(error === undefined ? {} : { error }) };
}

const statusHeaders = [
  ...[
    'endpoint',
    'ID',
    'version',
    'storage version',
    'db size',
    'in use',
    'percentage not in use',
    'quota',
    'is leader',
    'is learner',
    'raft term',
    'raft index',
    'raft applied index',
    'errors',
  ],
  ...['downgrade target version', 'downgrade enabled'],
];

const statusRow = ([endpoint, status]: [string, EtcdStatusResponse]): string[] => [
  endpoint,
  status.header.member_id,
  status.version,
  status.storageVersion,
  humanBytes(status.dbSize),
  humanBytes(status.dbSizeInUse),
  `${100 - Math.floor((status.dbSizeInUse * 100) / status.dbSize)}%`,
  humanBytes(status.dbSizeQuota),
  String(status.leader === status.header.member_id),
  String(status.isLearner ?? false),
  String(status.raftTerm),
  String(status.raftIndex),
  String(status.raftAppliedIndex),
  (status.errors ?? []).join(', '),
  status.downgradeInfo.targetVersion ?? '',
  String(status.downgradeInfo.enabled ?? false),
];

const statusFields = ([endpoint, status]: [string, EtcdStatusResponse], isHex: boolean): string =>
  [
    headerFields(status.header, isHex),
    quotedField('Version', status.version),
    quotedField('StorageVersion', status.storageVersion),
    field('DBSize', status.dbSize),
    field('DBSizeInUse', status.dbSizeInUse),
    field('DBSizeQuota', status.dbSizeQuota),
    field('Leader', idToDecimal(status.leader)),
    field('IsLearner', status.isLearner ?? false),
    field('RaftIndex', status.raftIndex),
    field('RaftTerm', status.raftTerm),
    field('RaftAppliedIndex', status.raftAppliedIndex),
    field('Errors', `[${(status.errors ?? []).join(' ')}]`),
    quotedField('Endpoint', endpoint),
    quotedField('DowngradeTargetVersion', status.downgradeInfo.targetVersion ?? ''),
    field('DowngradeEnabled', status.downgradeInfo.enabled ?? false),
    '\n',
  ].join('');

/** Prints per-endpoint responses in the requested output format. */
function printResponses<Result>(
  context: CobraContext,
  responses: [string, Result][],
  heads: readonly string[],
  row: (of: [string, Result]) => string[],
  fields: (of: [string, Result], isHex: boolean) => string,
  name: string,
): void {
  const outputOptions = getOutputOptions(context);
  const text = formatOutput(outputOptions, {
    simple: () => responses.map((each) => `${row(each).join(', ')}\n`).join(''),
    table: () => formatEtcdTable(outputOptions.clientVersion, heads, responses.map(row)),
    json: () =>
      responses.length === 0
        ? 'null\n'
        : `[${responses.map(([endpoint, response]) => `{"Endpoint":${JSON.stringify(endpoint)},"${name}":${toProtoJson(response)}}`).join(',')}]\n`,
    fields: () => responses.map((each) => fields(each, outputOptions.isHex)).join(''),
  });
  context.call.out.push(text);
}

export const status: CobraAction = function* (context) {
  const { responses, error } = yield* callEachEndpoint<EtcdStatusResponse>(
    createEtcdClient(context),
    'Maintenance/Status',
    {},
    'status',
  );
  printResponses(context, responses, statusHeaders, statusRow, statusFields, 'Status');
  if (error !== undefined) throw new CobraError('');
};

export const hashkv: CobraAction = function* (context) {
  const { responses, error } = yield* callEachEndpoint<HashKVResponse>(
    createEtcdClient(context),
    'Maintenance/HashKV',
    { revision: context.flags.int('rev') },
    'hash',
  );
  const row = ([endpoint, { hash, hash_revision: revision }]: [string, HashKVResponse]): string[] => [
    endpoint,
    String(hash),
    String(revision),
  ];
  const fields = (
    [endpoint, { header, hash, hash_revision: revision }]: [string, HashKVResponse],
    isHex: boolean,
  ): string =>
    `${headerFields(header, isHex)}${quotedField('Endpoint', endpoint)}${field('Hash', hash)}${field('HashRevision', revision)}\n`;
  printResponses(context, responses, ['endpoint', 'hash', 'hash_revision'], row, fields, 'HashKV');
  if (error !== undefined) throw new CobraError(error);
};

export const defrag: CobraAction = function* (context) {
  const client = createEtcdClient(context);
  const { out, err, shell } = context.call;
  let failures = 0;
  for (const endpoint of yield* resolveEndpoints(client)) {
    const own = { ...client, endpoints: [endpoint] };
    const since = shell.machine.now();
    const result = yield* tryEtcdRpc(own, 'Maintenance/Defragment', {});
    const span = formatElapsed(own, since, 'defrag', endpoint);
    if ('message' in result) out.push(`Finished defragmenting etcd member[${endpoint}]. took ${span}\n`);
    else {
      failures += 1;
      err.push(`Failed to defragment etcd member[${endpoint}]. took ${span}. (${result.failure.desc})\n`);
    }
  }
  if (failures > 0) throw new CobraError('');
};

const alarmCommand = (name: string, action: 'GET' | 'DEACTIVATE'): CobraAction =>
  function* (context) {
    if (context.args.length > 0) throw badArguments(`alarm ${name} command accepts no arguments`);
    const response = yield* invokeEtcdRpc<{ header: EtcdResponseHeader; alarms?: EtcdAlarmMember[] }>(
      createEtcdClient(context),
      'Maintenance/Alarm',
      {
        action,
      },
    );
    const { header, alarms = [] } = response;
    const outputOptions = getOutputOptions(context);
    const text = formatOutput(outputOptions, {
      simple: () =>
        alarms.map(({ memberID, alarm }) => `memberID:${idToDecimal(memberID)} alarm:${alarmNames[alarm]} \n`).join(''),
      json: () => formatJsonLine(response),
      fields: () =>
        headerFields(header, outputOptions.isHex) +
        alarms
          .map(
            ({ memberID, alarm }) =>
              `${idField('MemberID', memberID, outputOptions.isHex)}${field('AlarmType', alarmNames[alarm])}\n`,
          )
          .join(''),
    });
    context.call.out.push(text);
  };

export const alarmList = alarmCommand('list', 'GET');
export const alarmDisarm = alarmCommand('disarm', 'DEACTIVATE');

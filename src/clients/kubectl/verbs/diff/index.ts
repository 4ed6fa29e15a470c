// kubectl diff: shows the changes that apply would make as a unified diff. Exits with 1 if there are differences.
import { createTwoFilesPatch } from 'diff';
import { isReason } from '#kubernetes/apimachinery/status.ts';
import { formatGroupVersion } from '#kubernetes/apis/resources.ts';
import { byCodePoint, goQuote } from '#lib/go/goFormat.ts';
import { wallTime } from '#lib/go/timeZone.ts';
import type { Json } from '#lib/json.ts';
import type { SubprocessResult } from '#lib/sim/index.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../../call.ts';
import type { RestMapping } from '../../factory.ts';
import { logLine } from '../../log.ts';
import { sortedKeys } from '../../printers/index.ts';
import { buildResources, fileOptionsOf, type ResourceInfo, requireFiles } from '../../resources/index.ts';
import { dryRunApply } from '../apply/dryRun.ts';
import { findPrunableObjects, type PruneScope, prunableMappings } from '../apply/prune.ts';
import { pathOfInfo } from '../write.ts';

interface DiffPair {
  name: string;
  /** Undefined if the object does not exist yet. */
  before: Json | undefined;
  /** Undefined if the object would be pruned. */
  after: Json | undefined;
}

const fileName = ({ group, version, kind }: RestMapping, namespace: string, name: string): string =>
  `${group ? `${group}.` : ''}${version}.${kind}.${namespace}.${name}`;

/** Masks Secret values so that unchanged values look equal and changed values differ. */
function maskSecretData(pair: DiffPair): DiffPair {
  const hide = (object: Json, other: Json, mark: string): Json => {
    if (!object?.data) return object;
    const data = Object.fromEntries(
      Object.keys(object.data).map((key) => [
        key,
        other?.data?.[key] === undefined || other.data[key] === object.data[key] ? '***' : `*** (${mark})`,
      ]),
    );
    return { ...object, data };
  };
  return { ...pair, before: hide(pair.before, pair.after, 'before'), after: hide(pair.after, pair.before, 'after') };
}

function textOf(object: Json | undefined, showManaged: boolean): string {
  if (object === undefined) return '';
  const { managedFields, ...metadata } = object.metadata;
  return toYaml(
    sortedKeys({
      ...object,
      metadata: showManaged ? { ...metadata, ...(managedFields ? { managedFields } : {}) } : metadata,
    }),
  );
}

/** Returns the contents of a pair's files in the LIVE and MERGED directories. */
function textsOf(call: KubectlCall, pair: DiffPair): { live: string; merged: string } {
  // Pruned objects are shown in full, including managedFields.
  const show = call.flags.bool('show-managed-fields') || pair.after === undefined;
  const either = pair.after ?? pair.before;
  const secret = either.kind === 'Secret' && either.apiVersion === 'v1' && !call.flags.bool('show-secrets');
  const { before, after } = secret ? maskSecretData(pair) : pair;
  return { live: textOf(before, show), merged: textOf(after, show) };
}

/** Runs KUBECTL_EXTERNAL_DIFF. Arguments with special characters, such as shell syntax, are dropped. */
function* runExternalDiff(typed: string, call: KubectlCall, pairs: readonly DiffPair[]): Program<number> {
  const [command = '', ...flags] = typed.split(' ');
  const texts = pairs.map((pair) => ({ name: pair.name, ...textsOf(call, pair) }));
  const directories = [
    { prefix: 'LIVE-', files: Object.fromEntries(texts.map(({ name, live }) => [name, live])) },
    { prefix: 'MERGED-', files: Object.fromEntries(texts.map(({ name, merged }) => [name, merged])) },
  ];
  const { status, error } = (yield {
    for: 'program',
    command,
    args: flags.filter((flag) => /^[a-zA-Z0-9=-]+$/.test(flag)),
    directories,
  }) as SubprocessResult;
  if (error !== undefined || status > 1)
    throw new CommandError(
      `failed to run ${goQuote(command)}: ${error?.replace(/^exec: ".*": /, '') ?? `exit status ${status}`}`,
    );
  return status;
}

function patchOf(call: KubectlCall, pair: DiffPair): string {
  const { live, merged } = textsOf(call, pair);
  if (live === merged) return '';
  const names = [`${directory(call, 'LIVE')}/${pair.name}`, `${directory(call, 'MERGED')}/${pair.name}`] as const;
  // A pruned object has no merged file, so its timestamp is the Unix epoch.
  const liveTime = fileTime(call);
  const mergedTime = fileTime(call, pair.after === undefined ? 0 : undefined);
  const patch = createTwoFilesPatch(names[0], names[1], live, merged, liveTime, mergedTime, { context: 3 });
  return `diff -u -N ${names[0]} ${names[1]}\n${patch.slice(patch.indexOf('--- '))}`;
}

/** Each diff run uses different temporary directories. */
const directory = ({ environment }: KubectlCall, name: string): string =>
  `/tmp/${name}-${((environment.now() * (name.length + 1)) % 4_000_000_000) + 100_000_000}`;

/** The timestamp in the diff header. It defaults to now because both files were just written, even if one is empty. */
function fileTime({ environment }: KubectlCall, at = environment.now()): string {
  const { iso, offset } = wallTime(at, environment.zone);
  return `${iso.replace('T', ' ')}000000 ${offset.replace(':', '')}`;
}

function pairOf(call: KubectlCall, info: ResourceInfo): DiffPair {
  const { code, body } = call.factory.response('GET', pathOfInfo(info));
  const before = code === 404 ? undefined : body;
  try {
    return {
      name: fileName(info.mapping, info.namespace, info.name),
      before,
      after: dryRunApply(call, info, before),
    };
  } catch (error) {
    if (isReason(error, 'Conflict')) warnOfChanges(call, info);
    throw error;
  }
}

/** Upstream treats a conflict as a concurrent write and retries, eventually logging this warning. */
function warnOfChanges({ environment }: KubectlCall, { mapping, name }: ResourceInfo): void {
  environment.stderr(
    logLine(
      'W',
      environment.now(),
      'diff.go:723',
      `Object (${formatGroupVersion(mapping)}, Kind=${mapping.kind}: ${name}) keeps changing, diffing without lock`,
    ),
  );
}

function validateFlags(call: KubectlCall): void {
  const { args, flags } = call;
  if (args.length > 0) throw usageError(call, `Unexpected args: [${args.join(' ')}]`);
  requireFiles(fileOptionsOf(call));
  if (flags.bool('force-conflicts') && !flags.bool('server-side'))
    throw new CommandError('--force-conflicts only works with --server-side');
}

/** Returns the objects that --prune would delete. */
const pruned = (call: KubectlCall, visited: PruneScope): DiffPair[] =>
  findPrunableObjects(call, visited).map(({ mapping, object }) => ({
    name: fileName(mapping, object.metadata.namespace ?? '', object.metadata.name),
    before: object,
    after: undefined,
  }));

export const diff: KubectlVerb = {
  command: 'diff',
  asksFirst: 'server',
  failureStatus: 2,
  *run(call): Program<number> {
    validateFlags(call);
    const isPruning = call.flags.bool('prune');
    if (isPruning) prunableMappings(call);

    const result = yield* buildResources(call, {
      files: fileOptionsOf(call),
      labelSelector: call.flags.string('selector'),
      flatten: true,
    });
    const pairs: DiffPair[] = [];
    const uids = new Set<string>();
    const namespaces = new Set<string>();
    yield* result.visit((info) => {
      const pair = pairOf(call, info);
      pairs.push(pair);
      if (pair.before?.metadata.uid) uids.add(pair.before.metadata.uid);
      if (info.namespace) namespaces.add(info.namespace);
      if (pair.before?.metadata.deletionTimestamp)
        call.printError(`Warning: Detected changes to resource ${info.name} which is currently being deleted.`);
    });

    if (isPruning) pairs.push(...pruned(call, { uids, namespaces }));
    const program = call.environment.env.KUBECTL_EXTERNAL_DIFF;
    if (program) return yield* runExternalDiff(program, call, pairs);

    // diff compares two directories, so the files are ordered by name.
    const text = pairs
      .sort((a, b) => byCodePoint(a.name, b.name))
      .map((pair) => patchOf(call, pair))
      .join('');
    call.environment.stdout(text);
    return text === '' ? 0 : 1;
  },
};

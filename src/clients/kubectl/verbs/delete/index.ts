// kubectl delete: deletes objects by file, name, selector or --all.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { parseGoBoolean } from '#lib/go/strconv.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { addSource, CommandError, type KubectlCall, type KubectlVerb, type Program } from '../../call.ts';
import { getDryRunStrategy } from '../../printers/index.ts';
import { buildResources, fileOptionsOf, type ResourceInfo, type ResourceResult } from '../../resources/index.ts';
import { checkRawFile, checkRawPath, sendRaw } from '../raw.ts';
import { pathOfInfo } from '../write.ts';
import { type DeletedObject, waitUntilGone } from './wait.ts';

const policies: Readonly<Record<string, string>> = {
  background: 'Background',
  orphan: 'Orphan',
  foreground: 'Foreground',
};

/** Converts --cascade to a propagation policy. */
export function cascadePolicy(value: string): string {
  const boolean = parseGoBoolean(value);
  const policy = boolean === undefined ? getOwn(policies, value) : boolean ? 'Background' : 'Orphan';
  if (!policy)
    throw new CommandError(`invalid cascade value (${value}). Must be "background", "foreground", or "orphan"`);
  return policy;
}

/** Validates --cascade and warns about its deprecated boolean values. */
export function checkCascadeFlag(call: KubectlCall): void {
  const value = call.flags.string('cascade');
  const policy = cascadePolicy(value);
  if (parseGoBoolean(value) !== undefined)
    call.printError(
      `warning: --cascade=${value} is deprecated (boolean value) and can be replaced with --cascade=${policy.toLowerCase()}.`,
    );
}

interface DeleteOptions {
  policy: string;
  /** The grace period in seconds; -1 uses the object's default. */
  grace: number;
  wait: boolean;
}

function optionsOf(call: KubectlCall): DeleteOptions {
  const { flags } = call;
  const policy = cascadePolicy(flags.string('cascade'));
  let grace = flags.int('grace-period');
  let wait = flags.bool('wait');
  if (flags.bool('now')) {
    if (grace !== -1) throw new CommandError('--now and --grace-period cannot be specified together');
    grace = 1;
  }

  if (flags.bool('force') && grace > 0)
    throw new CommandError('--force and --grace-period greater than 0 cannot be specified together');
  if (flags.bool('force')) {
    call.printError(
      'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
    );
    grace = 0;
  } else if (grace === 0) {
    // A zero grace period requires --force. Without it, use one second and wait for the deletion.
    grace = 1;
    wait = true;
  }

  return { policy, grace, wait };
}

function validateOutputFlag(call: KubectlCall): void {
  const { flags } = call;
  const output = flags.string('output');
  if (output !== '' && output !== 'name')
    throw new CommandError(`unexpected -o output mode: ${output}. We only support '-o name'`);
}

function checkRaw({ flags }: KubectlCall): void {
  if (flags.bool('interactive')) throw new CommandError('--interactive can not be used with --raw');
  checkRawFile(flags, false);
  if (flags.string('output') !== '') throw new CommandError('--raw and --output are mutually exclusive');
  checkRawPath(flags.string('raw'));
}

function* build(call: KubectlCall): Program<ResourceResult> {
  const { flags } = call;
  return yield* buildResources(call, {
    files: fileOptionsOf(call),
    args: call.args,
    labelSelector: flags.string('selector'),
    fieldSelector: flags.string('field-selector'),
    selectAll: flags.bool('all'),
    allNamespaces: flags.bool('all-namespaces'),
    continueOnError: true,
    flatten: true,
    requireObject: false,
  });
}

function deleteOne(call: KubectlCall, info: ResourceInfo, { policy, grace }: DeleteOptions): Json {
  const body: Json = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: policy };
  if (grace >= 0) body.gracePeriodSeconds = grace;
  try {
    return call.factory.request('DELETE', pathOfInfo(info), {
      body,
      query: getDryRunStrategy(call) === 'server' ? { dryRun: 'All' } : {},
    });
  } catch (error) {
    throw addSource('deleting', info.source, error);
  }
}

const dryRunSuffixes = { none: '', client: ' (dry run)', server: ' (server dry run)' } as const;

/** `deployment.apps` */
const kindText = ({ mapping: { group, kind } }: ResourceInfo): string =>
  group ? `${kind.toLowerCase()}.${group}` : kind.toLowerCase();

/** `deployment.apps "web" deleted from default namespace` */
function printDeleted(call: KubectlCall, info: ResourceInfo, grace: number): void {
  const name = kindText(info);
  if (call.flags.string('output') === 'name') {
    call.print(`${name}/${info.name}`);
    return;
  }
  const where = info.mapping.namespaced ? ` from ${info.namespace} namespace` : '';
  call.print(
    `${name} ${goQuote(info.name)} ${grace === 0 ? 'force deleted' : 'deleted'}${where}${dryRunSuffixes[getDryRunStrategy(call)]}`,
  );
}

/** The UID in a delete response: in the details of a Status, or in the metadata of an object. */
const uidOf = (response: Json): string | undefined =>
  response?.kind === 'Status' ? response.details?.uid : response?.metadata?.uid;

function* confirm(call: KubectlCall, infos: readonly ResourceInfo[]): Program<boolean> {
  call.print(`You are about to delete the following ${infos.length} resource(s):`);
  for (const info of infos) call.print(`${kindText(info)}/${info.name}`);
  call.environment.stdout('Do you want to continue? (y/N): ');
  const response = yield { for: 'line' };
  return typeof response === 'string' && response.trim().toLowerCase() === 'y';
}

/** Deletes the objects. Returns how many were found and which ones to wait for. */
function* deleteAll(
  call: KubectlCall,
  result: ResourceResult,
  options: DeleteOptions,
): Program<{ found: number; deleted: DeletedObject[] }> {
  const deleted: DeletedObject[] = [];
  const ignoreMissing =
    call.flags.bool('ignore-not-found') ||
    ((call.flags.bool('all') || call.flags.string('selector') !== '') && !call.flags.changed('ignore-not-found'));
  let found = 0;
  yield* result.visit((info) => {
    found++;
    if (getDryRunStrategy(call) === 'client') {
      printDeleted(call, info, options.grace);
      return;
    }
    try {
      const response = deleteOne(call, info, options);
      deleted.push({ info, uid: uidOf(response) });
      printDeleted(call, info, options.grace);
    } catch (error) {
      if (!(ignoreMissing && error instanceof ApiError && error.reason === 'NotFound')) throw error;
    }
  });
  return { found, deleted };
}

function* run(call: KubectlCall): Program<number> {
  checkCascadeFlag(call);
  validateOutputFlag(call);

  const { flags } = call;
  const raw = flags.string('raw');
  const options = optionsOf(call);
  if (raw) {
    checkRaw(call);
    return yield* sendRaw(call, 'DELETE', raw, flags.list('filename')[0]);
  }

  const result = yield* build(call);
  if (flags.bool('interactive')) {
    const { infos } = result.gather();
    if (infos.length > 0 && !(yield* confirm(call, infos))) {
      call.print('deletion is cancelled');
      return 0;
    }
  }

  const { found, deleted } = yield* deleteAll(call, result, options);
  if (found === 0) {
    call.print('No resources found');
    return 0;
  }

  if (options.wait && getDryRunStrategy(call) === 'none')
    yield* waitUntilGone(call, deleted, flags.duration('timeout'));
  return 0;
}

export const deleteVerb: KubectlVerb = { command: 'delete', asksFirst: 'namespace', run };

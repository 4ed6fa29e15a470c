// kubectl replace: replaces existing objects in full. With --force, deletes and recreates them.
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../call.ts';
import { addSource } from '../errors.ts';
import { getDryRunStrategy, operationPrinter } from '../printers/index.ts';
import {
  buildResources,
  fileOptionsOf,
  type ResourceInfo,
  type ResourceResult,
  requireFiles,
} from '../resources/index.ts';
import { cascadePolicy, checkCascadeFlag } from './delete/index.ts';
import { type DeletedObject, waitUntilGone } from './delete/wait.ts';
import { lastAppliedAnnotation, withConfiguration } from './lastApplied.ts';
import { checkRawFile, checkRawPath, sendRaw } from './raw.ts';
import { createInfo, fieldValidation, pathOfInfo, replaceInfo, writeQuery } from './write.ts';

function validateFlags(call: KubectlCall): void {
  const { flags, args } = call;
  const grace = flags.int('grace-period');
  if (grace >= 0 && !flags.bool('force')) throw new CommandError('--grace-period must have --force specified');
  if (flags.duration('timeout') !== 0 && !flags.bool('force'))
    throw new CommandError('--timeout must have --force specified');
  if (flags.bool('force') && getDryRunStrategy(call) !== 'none')
    throw new CommandError('--dry-run can not be used when --force is set');

  checkCascadeFlag(call);
  requireFiles(fileOptionsOf(call));
  if (flags.string('raw') !== '') checkRaw(flags);
  if (args.length > 0) throw usageError(call, `Unexpected args: [${args.join(' ')}]`);

  getDryRunStrategy(call);
  fieldValidation(flags.string('validate'));
}

function checkRaw(flags: KubectlCall['flags']): void {
  checkRawFile(flags, true);
  if (flags.string('output') !== '') throw new CommandError('--raw and --output are mutually exclusive');
  checkRawPath(flags.string('raw'));
}

/**
 * The request body. Updates the last-applied-configuration annotation if the object already has one or --save-config is
 * set.
 */
function bodyOf(call: KubectlCall, info: ResourceInfo): Json {
  if (call.flags.bool('save-config') || info.object.metadata?.annotations?.[lastAppliedAnnotation] !== undefined)
    return withConfiguration(info.object);
  return info.object;
}

function replaceOne(call: KubectlCall, info: ResourceInfo): Json {
  if (getDryRunStrategy(call) === 'client') return info.object;
  const subresource = call.flags.string('subresource');
  try {
    return replaceInfo(call, info, bodyOf(call, info), subresource || undefined, writeQuery(call));
  } catch (error) {
    throw addSource('replacing', info.source, error);
  }
}

const build = (call: KubectlCall): Program<ResourceResult> =>
  buildResources(call, { files: fileOptionsOf(call), continueOnError: true, flatten: true });

function* deleteFirst(call: KubectlCall, result: ResourceResult): Program<void> {
  const { flags, factory } = call;
  const requestedGrace = flags.int('grace-period');
  // A grace period of 0 would delete immediately and leave no time to wait, so it is converted to 1 second.
  const grace = requestedGrace === 0 ? 1 : requestedGrace;
  const body = {
    propagationPolicy: cascadePolicy(flags.string('cascade')),
    ...(grace >= 0 ? { gracePeriodSeconds: grace } : {}),
  };
  const deleted: DeletedObject[] = [];
  yield* result.visit((info) => {
    const { code, body: response } = factory.response('DELETE', pathOfInfo(info), { body });
    if (code === 404) return;
    if (code >= 400) throw new CommandError(response.message);
    const { group, kind } = info.mapping;
    const where = info.mapping.namespaced ? ` from ${info.namespace} namespace` : '';
    call.print(`${kind.toLowerCase()}${group ? `.${group}` : ''} ${goQuote(info.name)} deleted${where}`);
    deleted.push({ info, uid: response.kind === 'Status' ? response.details?.uid : response.metadata?.uid });
  });
  yield* waitUntilGone(call, deleted, flags.duration('timeout'));
}

export const replace: KubectlVerb = {
  command: 'replace',
  asksFirst: 'server',
  *run(call): Program<number> {
    const { flags } = call;
    const raw = flags.string('raw');
    validateFlags(call);
    if (raw) return yield* sendRaw(call, 'PUT', raw, flags.list('filename')[0]);

    const printer = operationPrinter(call, 'replaced');
    // Build the result only once, because stdin cannot be read twice.
    const result = yield* build(call);
    if (flags.bool('force')) yield* deleteFirst(call, result);

    let count = 0;
    yield* result.visit((info) => {
      const object = flags.bool('force') ? createInfo(call, info, bodyOf(call, info)) : replaceOne(call, info);
      count++;
      printer.print(object, call.environment.stdout);
    });

    if (count === 0 && flags.bool('force')) throw new CommandError('no objects passed to replace');
    return 0;
  },
};

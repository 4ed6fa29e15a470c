// kubectl taint: adds and removes node taints.

import { isQualifiedName, isValidLabelValue } from '#kubernetes/apimachinery/names.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { createTwoWayMergePatch } from '#kubernetes/apimachinery/strategicDiff.ts';
import { patchLookupForKind } from '#kubernetes/apis/schema.ts';
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { deepCopy, type Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type KubectlVerb, type Program, usageError } from '../call.ts';
import { aggregateErrors, NoResourceMatch } from '../errors.ts';
import { getDryRunStrategy } from '../printers/index.ts';
import { buildResources, type ResourceInfo } from '../resources/index.ts';
import { typedPrinter } from '../typedObjects.ts';
import { fieldValidation, patchInfo } from './write.ts';

interface Taint {
  key: string;
  value: string;
  effect: string;
}

interface TaintChanges {
  add: Taint[];
  remove: Taint[];
}

const effects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const invalidSpec = (text: string, reason: readonly string[] = []): CommandError =>
  new CommandError(`invalid taint spec: ${text}${reason.length > 0 ? `, ${reason.join('; ')}` : ''}`);

/** Parses `key=value:effect`, `key:effect` or `key`. */
function parseTaint(text: string): Taint {
  const [before = '', effect = '', ...more] = text.split(':');
  const hasEffect = text.includes(':');
  if (more.length > 0) throw invalidSpec(text);
  if (hasEffect && !effects.includes(effect))
    throw new CommandError(`invalid taint effect: ${effect}, unsupported taint effect`);

  const [key = '', value = '', ...rest] = hasEffect ? before.split('=') : [before];
  if (rest.length > 0) throw invalidSpec(text);

  for (const wrong of [isValidLabelValue(value), isQualifiedName(key)])
    if (wrong.length > 0) throw invalidSpec(text, wrong);
  return { key, value, effect };
}

function parseChanges(specs: readonly string[]): TaintChanges {
  const add: Taint[] = [];
  const remove: Taint[] = [];
  for (const spec of specs) {
    if (spec.endsWith('-')) {
      remove.push({ ...parseTaint(spec.slice(0, -1)), value: '' });
      continue;
    }
    const taint = parseTaint(spec);
    if (!taint.effect) throw invalidSpec(spec);
    if (add.some((each) => isSame(each, taint)))
      throw new CommandError(
        `duplicated taints with the same key and effect: {${taint.key} ${taint.value} ${taint.effect} <nil>}`,
      );
    add.push(taint);
  }
  return { add, remove };
}

const isSame = (a: Pick<Taint, 'key' | 'effect'>, b: Pick<Taint, 'key' | 'effect'>): boolean =>
  a.key === b.key && a.effect === b.effect;

interface TaintArgs {
  resources: string[];
  changes: TaintChanges;
}

/** Parses the arguments: the resource type and names first, then the taints. */
function readArguments(call: KubectlCall): TaintArgs {
  const resources: string[] = [];
  const specs: string[] = [];
  for (const arg of call.args) {
    if (/[=:]/.test(arg) || arg.endsWith('-')) specs.push(arg);
    else if (specs.length > 0) throw new CommandError(`all resources must be specified before taint changes: ${arg}`);
    else resources.push(arg);
  }
  if (resources.length === 0) throw new CommandError('one or more resources must be specified as <resource> <name>');
  if (specs.length === 0) throw new CommandError('at least one taint update is required');
  try {
    return { resources, changes: parseChanges(specs) };
  } catch (error) {
    throw usageError(call, errorMessage(error));
  }
}

function validateArgs(call: KubectlCall, { resources, changes }: TaintArgs): void {
  const { flags } = call;
  const type = (resources[0] as string).toLowerCase();
  const mapping = call.factory.mapper().find(type);
  if (!mapping) throw new NoResourceMatch({ resource: type });
  if (mapping.group || mapping.resource !== 'nodes')
    throw new CommandError(`invalid resource type ${type}, only node types are supported`);

  const both = changes.add.flatMap((taint) =>
    changes.remove.filter((other) => other.key === taint.key && (!other.effect || other.effect === taint.effect)),
  );
  if (both.length > 0)
    throw new CommandError(
      `can not both modify and remove the following taint(s) in the same command: ${both.map(({ key, effect }) => `${key}=${effect}`).join(', ')}`,
    );

  if (flags.bool('all') && flags.string('selector'))
    throw new CommandError("setting 'all' parameter with a non empty selector is prohibited");
  if (!flags.bool('all') && !flags.string('selector') && resources.length < 2)
    throw new CommandError("at least one resource name must be specified since 'all' parameter is not set");
}

/** Formats a taint as `key` or `key:effect`. */
const taintText = ({ key, effect }: Taint): string => (effect ? `${key}:${effect}` : key);

/** Applies the changes, placing new taints before existing ones. `done` is the operation name to print. */
function reorganizeTaints(
  old: readonly Json[],
  { add, remove }: TaintChanges,
  overwrite: boolean,
): { taints: Json[]; done: string } {
  let taints: Json[] = [
    ...add.map(({ key, value, effect }) => ({ effect, key, ...(value ? { value } : {}) })),
    ...old.filter((taint) => !add.some((each) => isSame(each, taint))),
  ];
  const added = taints.length !== old.length;
  const missing: Error[] = [];
  let removed = false;
  for (const taint of remove) {
    const left = taints.filter((each) => !(taint.effect ? isSame(each, taint) : each.key === taint.key));
    removed = left.length !== taints.length;
    if (!removed) missing.push(new CommandError(`taint ${goQuote(taintText(taint))} not found`));
    taints = left;
  }

  const failed = aggregateErrors(missing);
  if (failed) throw failed;

  return { taints, done: (added && removed) || overwrite ? 'modified' : added ? 'tainted' : 'untainted' };
}

function taintOne(call: KubectlCall, info: ResourceInfo, changes: TaintChanges): void {
  const node: KubeObject = info.object;
  const old: Json[] = node.spec.taints ?? [];
  const overwrite = call.flags.bool('overwrite');
  const present = changes.add.filter((taint) => old.some((each) => isSame(each, taint)));
  if (!overwrite && present.length > 0)
    throw new CommandError(
      `node ${info.name} already has ${present.map(({ key }) => key).join(',')} taint(s) with same effect(s) and --overwrite is false`,
    );

  const { taints, done } = reorganizeTaints(old, changes, overwrite);
  const after = deepCopy(node);
  if (taints.length > 0) after.spec.taints = taints;
  else delete after.spec.taints;

  // The output has no dry-run suffix.
  const printer = typedPrinter(call, done, { dryRun: 'none' });
  const patch = createTwoWayMergePatch(node, after, patchLookupForKind(node.apiVersion, node.kind));
  printer.print(
    getDryRunStrategy(call) === 'client' ? after : patchInfo(call, info, 'strategic', patch),
    call.environment.stdout,
  );
}

export const taint: KubectlVerb = {
  command: 'taint',
  asksFirst: 'namespace',
  *run(call): Program<number> {
    const { flags } = call;
    getDryRunStrategy(call);
    fieldValidation(flags.string('validate'));

    const parsedArgs = readArguments(call);
    validateArgs(call, parsedArgs);

    const selector = flags.string('selector');
    const all = flags.bool('all');
    const targets =
      all || selector
        ? { args: ['nodes'] }
        : { resourceNames: { resource: 'nodes', names: parsedArgs.resources.slice(1) } };
    const result = yield* buildResources(call, {
      ...targets,
      labelSelector: selector,
      selectAll: all,
      continueOnError: true,
      flatten: true,
      latest: true,
    });
    yield* result.visit((info) => taintOne(call, info, parsedArgs.changes));
    return 0;
  },
};

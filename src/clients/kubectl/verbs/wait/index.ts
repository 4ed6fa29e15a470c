// kubectl wait: waits until objects are created, are deleted, or meet the --for condition.

import { isNotFound } from '#kubernetes/apimachinery/status.ts';
import { toError } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall, KubectlVerb, Program } from '../../call.ts';
import { CommandError, withoutErrors } from '../../errors.ts';
import { objectPrinter, type ResourcePrinter } from '../../printers/index.ts';
import {
  buildResources,
  fileOptionsOf,
  type ResourceBuilderOptions,
  type ResourceInfo,
} from '../../resources/index.ts';
import { fetchCurrent } from '../delete/wait.ts';
import { parseCondition, type WaitCondition } from './conditions.ts';

const aWeek = 168 * 3_600_000;

interface WaitContext {
  call: KubectlCall;
  conditions: readonly WaitCondition[];
  /** In milliseconds, shared by all objects. With 0, each object is checked once. */
  timeout: number;
  deadline: number;
  printer: ResourcePrinter;
}

function conditionsOf(call: KubectlCall): WaitCondition[] {
  const given = call.flags.list('for');
  if (given.length === 0) throw new CommandError('unrecognized condition: []');
  return given.map(parseCondition);
}

function resourceOptions(call: KubectlCall): ResourceBuilderOptions {
  const { flags } = call;
  return {
    args: call.args,
    files: fileOptionsOf(call),
    labelSelector: flags.string('selector'),
    fieldSelector: flags.string('field-selector'),
    allowEmptySelector: flags.bool('all'),
    allNamespaces: flags.bool('all-namespaces'),
    local: flags.bool('local'),
    continueOnError: true,
    flatten: true,
    latest: true,
  };
}

const nameOf = (info: ResourceInfo): string => `${info.mapping.resource}/${info.name}`;

/** Waits until `done` returns an object. Returns undefined on timeout. */
function* until(waiting: WaitContext, done: () => Json | undefined): Program<Json | undefined> {
  const { call, deadline } = waiting;
  for (;;) {
    const object = done();
    if (object !== undefined || call.environment.now() >= deadline) return object;
    yield { for: 'change', until: deadline };
  }
}

/** True if the object was deleted. A new object with the same name but a different UID counts as deleted. */
function isGone(info: ResourceInfo, now: Json | undefined): boolean {
  return (
    now === undefined || (info.object?.metadata?.uid !== undefined && now.metadata?.uid !== info.object.metadata.uid)
  );
}

/** Throws if the deadline has already passed, so the remaining objects are not checked. */
function throwIfPastDeadline(
  { call, timeout, deadline }: WaitContext,
  condition: WaitCondition,
  info: ResourceInfo,
): void {
  if (timeout === 0 || condition.kind === 'create' || call.environment.now() < deadline) return;
  throw new CommandError(
    condition.kind === 'delete'
      ? 'client rate limiter Wait returned an error: context deadline exceeded'
      : `timed out waiting for the condition on ${nameOf(info)}`,
  );
}

function* waitFor(waiting: WaitContext, condition: WaitCondition, info: ResourceInfo): Program<Json> {
  throwIfPastDeadline(waiting, condition, info);
  const checkCondition = (): Json | undefined => {
    if (condition.kind === 'create') return info.object;
    if (waiting.call.flags.bool('local'))
      return condition.kind === 'met' && !condition.met(info.object) ? undefined : info.object;
    const now = fetchCurrent(waiting.call, info);
    if (condition.kind === 'delete') return isGone(info, now) ? info.object : undefined;
    return now !== undefined && condition.met(now) ? now : undefined;
  };
  const object = yield* until(waiting, checkCondition);
  if (object !== undefined) return object;
  throw new CommandError(
    waiting.timeout === 0
      ? `condition not met for ${nameOf(info)}`
      : `timed out waiting for the condition on ${nameOf(info)}`,
  );
}

/** Whether any matching object exists yet. A missing object among several, or in a file, fails immediately. */
function* anyObjectExists({ call }: WaitContext): Program<boolean> {
  let found = false;
  try {
    yield* (yield* buildResources(call, resourceOptions(call))).visit(() => {
      found = true;
    });
    return found;
  } catch (error) {
    if (isNotFound(error)) return false;
    throw error;
  }
}

function* waitForCreation(waiting: WaitContext): Program<void> {
  const { call, deadline } = waiting;
  while (!(yield* anyObjectExists(waiting))) {
    if (call.environment.now() >= deadline) throw new CommandError('timed out waiting for the condition');
    yield { for: 'change', until: deadline };
  }
}

function* run(call: KubectlCall): Program<number> {
  const printer = objectPrinter(call, 'condition met');
  const conditions = conditionsOf(call);
  const requestedTimeout = call.flags.duration('timeout');
  const timeout = requestedTimeout < 0 ? aWeek : requestedTimeout;
  const waiting: WaitContext = { call, conditions, timeout, deadline: call.environment.now() + timeout, printer };
  const forDelete = conditions.some(({ kind }) => kind === 'delete');
  if (conditions.some(({ kind }) => kind === 'create') && !call.flags.bool('local')) yield* waitForCreation(waiting);

  const result = yield* buildResources(call, resourceOptions(call));
  let count = 0;
  try {
    yield* result.visit(function* (info): Program<void> {
      count++;
      for (const condition of conditions)
        printer.print(yield* waitFor(waiting, condition, info), call.environment.stdout);
    });
  } catch (error) {
    const left = withoutErrors(toError(error), (each) => forDelete && isNotFound(each));
    if (left) throw left;
  }

  if (count === 0 && !forDelete) throw new CommandError('no matching resources found');
  return 0;
}

export const wait: KubectlVerb = { command: 'wait', asksFirst: 'server', run };

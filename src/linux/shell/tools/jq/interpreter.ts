// The jq interpreter. Each node takes one input value and yields any number of outputs. Where the location in the input
// matters (`path`, `|=`, `del`), a value carries its path.

import { OutOfMemory } from '../../streams.ts';
import type { JqNode } from './ast.ts';
import { evaluateBinding, evaluateReduction } from './bindings.ts';
import type { JqEvaluator, JqHost } from './evaluator.ts';
import { applyJqFormat } from './formats.ts';
import { jqNativeFunctions } from './functions.ts';
import { indexItem, iterateItem, type JqItem, type JqOutputs, type JqPausableOutputs, recurseItem } from './items.ts';
import { formatTruncatedJson } from './json.ts';
import { applyJqOperator } from './operators.ts';
import type { JqPath } from './paths.ts';
import { type JqClosure, type JqFunction, type JqScope, withFunction } from './scope.ts';
import { evaluateAssignment } from './update.ts';
import {
  isArray,
  isNumber,
  isObject,
  isTrue,
  JqError,
  type JqObjectMembers,
  type JqValue,
  numberOf,
  typeOf,
} from './values.ts';

class Break extends Error {
  constructor(readonly id: object) {
    super('break');
  }
}

/**
 * The step limit between two outputs, which takes seconds to reach. A real jq that needs more would run out of memory
 * or be interrupted by the user.
 */
const maxSteps = 2_000_000;

const stepsPerYield = 20_000;
/** Copying this many members of an array or object takes about as long as a step. */
const membersPerStep = 4;

/** Aborts jq itself. A program cannot catch it with `try`. */
export class JqOutOfMemory extends OutOfMemory {
  override readonly message = 'memory exhausted';
}

/** Returns undefined if an optional step does not apply to the value. */
function tryIndex(item: JqItem, by: JqValue, isOptional = false): JqItem | undefined {
  try {
    return indexItem(item, by);
  } catch (error) {
    if (isOptional && error instanceof JqError) return undefined;
    throw error;
  }
}

export class JqInterpreter implements JqEvaluator {
  private steps = 0;
  private stepsSincePause = 0;

  constructor(
    readonly host: JqHost,
    private readonly root: JqScope,
  ) {}

  /** Yields all outputs of the program for one input value. */
  *all(node: JqNode, value: JqValue): Generator<JqValue, void, undefined> {
    for (const item of this.allWithPauses(node, value)) if (item !== 'pause') yield item.value;
  }

  *allWithPauses(node: JqNode, value: JqValue): JqPausableOutputs {
    try {
      yield* this.runWithPauses(node, { value, path: undefined }, this.root);
    } catch (error) {
      if (error instanceof Break) throw new JqError('break');
      if (error instanceof RangeError) throw new JqOutOfMemory();
      throw error;
    }
  }

  /** Pauses between the items of the program's outer pipes and reductions. `maxSteps` limits what is nested deeper. */
  private *runWithPauses(node: JqNode, item: JqItem, scope: JqScope): JqPausableOutputs {
    if (node.type === 'reduce' || node.type === 'foreach') yield* evaluateReduction(this, node, item, scope);
    else if (node.type === 'define') yield* this.runWithPauses(node.body, item, withFunction(scope, node.definition));
    else if (node.type === 'pipe')
      for (const one of this.runWithPauses(node.left, item, scope)) {
        if (one === 'pause' || this.shouldPause(0)) yield 'pause';
        if (one !== 'pause') yield* this.runWithPauses(node.right, one, scope);
      }
    else if (node.type === 'array' && node.body) {
      const values: JqValue[] = [];
      for (const one of this.runWithPauses(node.body, item, scope)) {
        if (one === 'pause' || this.shouldPause(0)) yield 'pause';
        if (one !== 'pause') values.push(one.value);
      }
      yield { value: values, path: undefined };
    } else yield* this.run(node, item, scope);
  }

  shouldPause(copied: number): boolean {
    this.stepsSincePause += copied / membersPerStep;
    if (this.stepsSincePause < stepsPerYield) return false;
    this.stepsSincePause = 0;
    return true;
  }

  step(): void {
    this.steps += 1;
    this.stepsSincePause += 1;
    if (this.steps > maxSteps) throw new JqOutOfMemory();
  }

  /** Whether it is time to yield to other processes. Resets the step count when true. */
  get shouldYield(): boolean {
    if (this.steps < stepsPerYield) return false;
    this.steps = 0;
    this.stepsSincePause = 0;
    return true;
  }

  *run(node: JqNode, item: JqItem, scope: JqScope): JqOutputs {
    this.step();
    switch (node.type) {
      case 'identity':
        yield item;
        return;
      case 'pipe':
        for (const one of this.run(node.left, item, scope)) yield* this.run(node.right, one, scope);
        return;
      case 'comma':
        yield* this.run(node.left, item, scope);
        yield* this.run(node.right, item, scope);
        return;
      case 'index':
        for (const by of this.values(node.by, item, scope))
          for (const of of this.run(node.of, item, scope)) {
            const found = tryIndex(of, by, node.isOptional);
            if (found) yield found;
          }
        return;
      case 'slice':
        yield* this.slices(node, item, scope);
        return;
      case 'each':
        for (const of of this.run(node.of, item, scope))
          if (!node.isOptional || isArray(of.value) || isObject(of.value)) yield* iterateItem(of);
        return;
      case 'recurse':
        yield* recurseItem(item);
        return;
      case 'if':
        for (const test of this.values(node.test, item, scope)) {
          const chosen = isTrue(test) ? node.yes : node.no;
          if (chosen) yield* this.run(chosen, item, scope);
          else yield item;
        }
        return;
      case 'call':
        yield* this.call(node, item, scope);
        return;
      case 'define':
        yield* this.run(node.body, item, withFunction(scope, node.definition));
        return;
      case 'try':
        yield* this.attempt(node, item, scope);
        return;
      case 'bind':
      case 'reduce':
      case 'foreach':
      case 'label':
      case 'break':
        yield* this.named(node, item, scope);
        return;
      default:
        yield* this.construct(node, item, scope);
    }
  }

  /** Evaluates the nodes that bind variables or use labels. */
  private *named(
    node: Extract<JqNode, { type: 'bind' | 'reduce' | 'foreach' | 'label' | 'break' }>,
    item: JqItem,
    scope: JqScope,
  ): JqOutputs {
    switch (node.type) {
      case 'bind':
        for (const source of this.values(node.source, item, scope))
          yield* evaluateBinding(this, node, source, item, scope);
        return;
      case 'reduce':
      case 'foreach':
        for (const one of evaluateReduction(this, node, item, scope)) if (one !== 'pause') yield one;
        return;
      case 'label': {
        const id = {};
        try {
          yield* this.run(node.body, item, { parent: scope, label: { name: node.name, id } });
        } catch (error) {
          if (!(error instanceof Break) || error.id !== id) throw error;
        }
        return;
      }
      case 'break':
        for (let at: JqScope | undefined = scope; at; at = at.parent)
          if (at.label?.name === node.name) throw new Break(at.label.id);
        return;
    }
  }

  /** Evaluates the nodes that construct new values, which have no path in the input. */
  private *construct(node: JqNode, item: JqItem, scope: JqScope): JqOutputs {
    if (node.type === 'logical' && node.operator === '//') {
      yield* this.alternative(node, item, scope);
      return;
    }
    for (const value of this.fresh(node, item, scope)) {
      if (item.path && node.type !== 'literal' && node.type !== 'variable')
        throw new JqError(`Invalid path expression with result ${formatTruncatedJson(value)}`);
      yield { value, path: item.path && (value === null ? [] : undefined) };
    }
  }

  private *fresh(node: JqNode, { value }: JqItem, scope: JqScope): Generator<JqValue, void, undefined> {
    const item: JqItem = { value, path: undefined };
    switch (node.type) {
      case 'literal':
        yield node.value;
        return;
      case 'variable':
        yield this.variable(node.name, scope);
        return;
      case 'format':
        yield applyJqFormat(node.name, value);
        return;
      case 'array':
        yield node.body ? [...this.values(node.body, item, scope)] : [];
        return;
      case 'object':
        yield* this.object(node.members, 0, new Map(), item, scope);
        return;
      case 'text':
        yield* this.text(node, 0, '', item, scope);
        return;
      case 'negative':
        for (const one of this.values(node.of, item, scope)) {
          if (!isNumber(one)) throw new JqError(`${typeOf(one)} (${formatTruncatedJson(one)}) cannot be negated`);
          yield -numberOf(one);
        }
        return;
      case 'operator':
        for (const right of this.values(node.right, item, scope))
          for (const left of this.values(node.left, item, scope)) yield applyJqOperator(node.operator, left, right);
        return;
      case 'logical':
        for (const left of this.values(node.left, item, scope)) {
          if (isTrue(left) === (node.operator === 'or')) yield node.operator === 'or';
          else for (const right of this.values(node.right, item, scope)) yield isTrue(right);
        }
        return;
      case 'update':
        yield* evaluateAssignment(this, node, item, scope);
    }
  }

  *values(node: JqNode, { value }: JqItem, scope: JqScope): Generator<JqValue, void, undefined> {
    if (node.type === 'literal') yield node.value;
    else for (const one of this.run(node, { value, path: undefined }, scope)) yield one.value;
  }

  private variable(name: string, scope: JqScope): JqValue {
    for (let at: JqScope | undefined = scope; at; at = at.parent) {
      const found = at.variables?.get(name);
      if (found !== undefined) return found;
    }
    if (name === 'ENV') return this.host.environment;
    if (name === '__loc__')
      return new Map<string, JqValue>([
        ['file', '<top-level>'],
        ['line', 1],
      ]);
    throw new JqError(`$${name} is not defined`);
  }

  private *alternative({ left, right }: Extract<JqNode, { type: 'logical' }>, item: JqItem, scope: JqScope): JqOutputs {
    let any = false;
    for (const one of this.run(left, item, scope)) {
      if (!isTrue(one.value)) continue;
      any = true;
      yield one;
    }
    if (!any) yield* this.run(right, item, scope);
  }

  private *slices(
    { of, from, to, isOptional }: Extract<JqNode, { type: 'slice' }>,
    item: JqItem,
    scope: JqScope,
  ): JqOutputs {
    const ends = to ? [...this.values(to, item, scope)] : [null];
    const begins = from ? [...this.values(from, item, scope)] : [null];
    for (const end of ends)
      for (const begin of begins)
        for (const one of this.run(of, item, scope)) {
          const found = tryIndex(one, new Map<string, JqValue>().set('start', begin).set('end', end), isOptional);
          if (found) yield found;
        }
  }

  private *attempt({ body, otherwise }: Extract<JqNode, { type: 'try' }>, item: JqItem, scope: JqScope): JqOutputs {
    try {
      yield* this.run(body, item, scope);
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      // Without a `catch`, the error is suppressed and the output ends.
      if (otherwise) yield* this.run(otherwise, { value: error.value, path: undefined }, scope);
    }
  }

  private *object(
    all: readonly { key: JqNode; value: JqNode }[],
    i: number,
    built: JqObjectMembers,
    item: JqItem,
    scope: JqScope,
  ): Generator<JqValue, void, undefined> {
    const member = all[i];
    if (!member) {
      yield built;
      return;
    }
    for (const key of this.values(member.key, item, scope)) {
      if (typeof key !== 'string')
        throw new JqError(`Cannot use ${typeOf(key)} (${formatTruncatedJson(key)}) as object key`);
      for (const value of this.values(member.value, item, scope))
        yield* this.object(all, i + 1, new Map(built).set(key, value), item, scope);
    }
  }

  private *text(
    node: Extract<JqNode, { type: 'text' }>,
    i: number,
    built: string,
    item: JqItem,
    scope: JqScope,
  ): Generator<JqValue, void, undefined> {
    const part = node.parts[i];
    if (part === undefined) yield built;
    else if (typeof part === 'string') yield* this.text(node, i + 1, built + part, item, scope);
    else
      for (const value of this.values(part, item, scope))
        yield* this.text(node, i + 1, built + applyJqFormat(node.format ?? 'text', value), item, scope);
  }

  // ── calls ──

  private *call({ name, args }: Extract<JqNode, { type: 'call' }>, item: JqItem, scope: JqScope): JqOutputs {
    const key = `${name}/${args.length}`;
    for (let at: JqScope | undefined = scope; at; at = at.parent) {
      const found = at.functions?.get(key);
      if (!found) continue;
      if ('node' in found) yield* this.run(found.node, item, found.scope);
      else yield* this.apply(found, args, item, scope);
      return;
    }
    const native = jqNativeFunctions[key];
    if (!native) throw new JqError(`${key} is not defined`);
    yield* native(this, item, ...args.map((node) => ({ node, scope })));
  }

  private *apply(
    { parameters, body, scope: defined }: JqFunction,
    args: readonly JqNode[],
    item: JqItem,
    scope: JqScope,
  ): JqOutputs {
    const functions = new Map<string, JqClosure>(
      parameters.map((parameter, i) => [`${parameter.replace('$', '')}/0`, { node: args[i] as JqNode, scope }]),
    );
    const inner: JqScope = { parent: defined, functions };
    yield* this.withValues(
      parameters.flatMap((parameter, i) =>
        parameter.startsWith('$') ? [{ name: parameter.slice(1), node: args[i] as JqNode }] : [],
      ),
      0,
      new Map(),
      { item, scope, inner, body },
    );
  }

  /** For `def f($a; $b)`, runs the body once for each combination of argument values. */
  private *withValues(
    named: readonly { name: string; node: JqNode }[],
    i: number,
    variables: JqObjectMembers,
    call: { item: JqItem; scope: JqScope; inner: JqScope; body: JqNode },
  ): JqOutputs {
    const one = named[i];
    if (!one)
      yield* this.run(call.body, call.item, variables.size > 0 ? { parent: call.inner, variables } : call.inner);
    else
      for (const value of this.values(one.node, call.item, call.scope))
        yield* this.withValues(named, i + 1, new Map(variables).set(one.name, value), call);
  }

  *paths(closure: JqClosure, value: JqValue): Generator<JqPath, void, undefined> {
    for (const { path, value: found } of this.run(closure.node, { value, path: [] }, closure.scope)) {
      if (!path) throw new JqError(`Invalid path expression with result ${formatTruncatedJson(found)}`);
      yield path;
    }
  }
}

// Evaluates Python expressions and assignments. The interpreter adds statements and functions.
import type { ShellProgram } from '../program.ts';
import type { PyComprehensionClause, PyExpression, PyFormatField, PyFunctionDefinition } from './ast.ts';
import { updateDict } from './containerMethods.ts';
import { applyConversion, applyFormatSpec, str } from './format.ts';
import {
  callSpecial,
  callValue,
  collect,
  createGenerator,
  findAttribute,
  getAttribute,
  getItem,
  iterate,
  setAttribute,
  setItem,
  toText,
  yieldItem,
} from './objects.ts';
import { applyBinaryOperator, applyUnaryOperator, estimateRepetitionSize, getSlice } from './operators.ts';
import { PyScope } from './scope.ts';
import {
  checkLength,
  isTruthy,
  PyBytes,
  PyDict,
  type PyFunction,
  PyInstance,
  PyIterator,
  PyModule,
  PySet,
  PyTuple,
  type PyValue,
  raise,
} from './values.ts';

/** What the interpreter needs from the process that it runs in. */
export interface PythonRuntime {
  builtins: ReadonlyMap<string, PyValue>;
  /** Returns a module, or undefined if it is not installed. */
  module(path: string): PyValue | undefined;
  /** Call in every loop iteration and function call, so that the program can be interrupted. */
  step(): ShellProgram<void>;
  /** Allocates this many bytes of memory, subject to the process's limit. */
  allocate(bytes: number): ShellProgram<void>;
  /** Tells the user that a part of Python is missing from the simulation. */
  reportGap(name: string): void;
}

type Expression<Type extends PyExpression['t']> = PyExpression & { t: Type };

const missingBuiltins =
  /^(ascii|bytearray|compile|complex|delattr|dir|eval|exec|globals|hash|help|id|locals|memoryview|slice|vars)$/;

export abstract class PythonEvaluator {
  /** Live values that no variable refers to yet, and the scopes of active calls. */
  protected readonly temporaries = new Set<PyScope | PyValue[]>();

  constructor(protected readonly runtime: PythonRuntime) {}

  protected abstract defineFunction(definition: PyFunctionDefinition, scope: PyScope): ShellProgram<PyFunction>;

  protected *keepAlive<Result>(held: PyScope | PyValue[], program: ShellProgram<Result>): ShellProgram<Result> {
    this.temporaries.add(held);
    try {
      return yield* program;
    } finally {
      this.temporaries.delete(held);
    }
  }

  protected *evaluate(e: PyExpression, scope: PyScope): ShellProgram<PyValue> {
    switch (e.t) {
      case 'constant':
        return e.isBytes ? new PyBytes(String(e.value)) : e.value;
      case 'name':
        return this.lookUp(e.name, scope);
      case 'format':
        return yield* this.format(e.parts, scope);
      case 'list':
        return yield* this.evaluateAll(e.items, scope);
      case 'tuple':
        return new PyTuple(yield* this.evaluateAll(e.items, scope));
      case 'set':
        return new PySet(yield* this.evaluateAll(e.items, scope));
      case 'dict':
        return yield* this.buildDict(e.entries, scope);
      case 'and':
      case 'or': {
        const left = yield* this.evaluate(e.left, scope);
        return isTruthy(left) === (e.t === 'or') ? left : yield* this.evaluate(e.right, scope);
      }
      case 'binary':
        return yield* this.combine(
          e.operator,
          yield* this.evaluate(e.left, scope),
          yield* this.evaluate(e.right, scope),
        );
      case 'unary':
        return applyUnaryOperator(e.operator, yield* this.evaluate(e.value, scope));
      case 'conditional':
        return yield* this.evaluate(isTruthy(yield* this.evaluate(e.test, scope)) ? e.yes : e.no, scope);
      case 'lambda':
        return yield* this.defineFunction(e.definition, scope);
      case 'attribute':
        return yield* this.readAttribute(yield* this.evaluate(e.of, scope), e.name);
      case 'index':
        return yield* getItem(yield* this.evaluate(e.of, scope), yield* this.evaluate(e.at, scope));
      case 'slice':
        return getSlice(yield* this.evaluate(e.of, scope), yield* this.evaluateAll(e.bounds, scope));
      case 'call':
        return yield* this.call(e, scope);
      case 'comprehension':
        return yield* this.comprehend(e, scope);
      case 'yield':
        return yield* yieldItem(yield* this.evaluate(e.value, scope));
      case 'named': {
        const value = yield* this.evaluate(e.value, scope);
        ((scope.isComprehension && scope.outer) || scope).set(e.name, value);
        return value;
      }
      case 'starred':
        return raise('TypeError', "can't use starred expression here");
    }
  }

  private lookUp(name: string, scope: PyScope): PyValue {
    const value = (scope.find(name)?.variables ?? this.runtime.builtins).get(name);
    if (value !== undefined) return value;
    if (missingBuiltins.test(name)) this.runtime.reportGap(name);
    return raise('NameError', `name '${name}' is not defined`);
  }

  private readAttribute(of: PyValue, name: string): ShellProgram<PyValue> {
    if (of instanceof PyModule && findAttribute(of, name) === undefined) this.runtime.reportGap(`${of.name}.${name}`);
    return getAttribute(of, name);
  }

  private *evaluateAll(items: readonly PyExpression[], scope: PyScope): ShellProgram<PyValue[]> {
    const values: PyValue[] = [];
    this.temporaries.add(values);
    try {
      for (const item of items)
        if (item.t !== 'starred') values.push(yield* this.evaluate(item, scope));
        else for (const each of yield* collect(yield* this.evaluate(item.value, scope))) checkLength(values.push(each));
      return values;
    } finally {
      this.temporaries.delete(values);
    }
  }

  private *buildDict(
    entries: readonly { key: PyExpression | string | undefined; value: PyExpression }[],
    scope: PyScope,
  ): ShellProgram<PyDict> {
    const dict = new PyDict();
    for (const { key, value } of entries)
      if (key === undefined) updateDict(dict, [yield* this.evaluate(value, scope)], new Map());
      else
        dict.set(typeof key === 'string' ? key : yield* this.evaluate(key, scope), yield* this.evaluate(value, scope));
    return dict;
  }

  private *call(e: Expression<'call'>, scope: PyScope): ShellProgram<PyValue> {
    const callee = yield* this.evaluate(e.of, scope);
    const args = yield* this.evaluateAll(e.args, scope);
    const named = yield* this.buildDict(e.named, scope);
    // `super()` takes the class and the instance from the calling method.
    if (e.of.t === 'name' && e.of.name === 'super' && args.length === 0)
      args.push(this.lookUp('__class__', scope), [...scope.variables.values()][0] ?? null);
    return yield* callValue(callee, args, new Map([...named].map(([key, value]) => [str(key), value])));
  }

  /** Applies a binary operator, after allocating memory for the result. */
  protected *combine(operator: string, a: PyValue, b: PyValue): ShellProgram<PyValue> {
    const size = estimateRepetitionSize(operator, a, b);
    if (size > 0) yield* this.runtime.allocate(size);
    const method =
      a instanceof PyInstance ? { '/': '__truediv__', '-': '__sub__', '==': '__eq__' }[operator] : undefined;
    const own = method === undefined ? undefined : yield* callSpecial(a, method, [b]);
    return (
      own ??
      applyBinaryOperator(
        operator,
        a,
        b instanceof PyIterator && operator.endsWith('in') ? [...(yield* collect(b))] : b,
      )
    );
  }

  private *format(parts: readonly (string | PyFormatField)[], scope: PyScope): ShellProgram<string> {
    let text = '';
    for (const part of parts) {
      if (typeof part === 'string') {
        text += part;
        continue;
      }
      const value = applyConversion(yield* this.evaluate(part.value, scope), part.conversion);
      const spec = yield* this.format(part.spec, scope);
      text += applyFormatSpec(value instanceof PyInstance ? yield* toText(value) : value, spec);
    }
    return text;
  }

  private *comprehend({ result, value, clauses }: Expression<'comprehension'>, scope: PyScope): ShellProgram<PyValue> {
    const inner = new PyScope(scope, true);
    if (result === 'generator') return createGenerator(this.runClauses(clauses, value, inner));
    const items: PyValue[] = [];
    yield* this.keepAlive(items, this.runClauses(clauses, value, inner, items));
    return result === 'list'
      ? items
      : result === 'set'
        ? new PySet(items)
        : updateDict(new PyDict(), [items], new Map());
  }

  /** Appends each result to `items`, or yields it if there is no list. */
  private *runClauses(
    [clause, ...rest]: readonly PyComprehensionClause[],
    value: PyExpression,
    scope: PyScope,
    items?: PyValue[],
  ): ShellProgram<void> {
    if (!clause) {
      const item = yield* this.evaluate(value, scope);
      if (items) checkLength(items.push(item));
      else yield* yieldItem(item);
      return;
    }
    const iterator = yield* iterate(yield* this.evaluate(clause.iterable, scope));
    for (let item = yield* iterator.next(); item !== undefined; item = yield* iterator.next()) {
      yield* this.runtime.step();
      yield* this.assign(clause.target, item, scope);
      let passes = true;
      for (const test of clause.tests) passes &&= isTruthy(yield* this.evaluate(test, scope));
      if (passes) yield* this.runClauses(rest, value, scope, items);
    }
  }

  protected *assign(target: PyExpression, value: PyValue, scope: PyScope): ShellProgram<void> {
    if (target.t === 'name') scope.set(target.name, value);
    else if (target.t === 'starred') yield* this.assign(target.value, value, scope);
    else if (target.t === 'attribute') setAttribute(yield* this.evaluate(target.of, scope), target.name, value);
    else if (target.t === 'index')
      setItem(yield* this.evaluate(target.of, scope), yield* this.evaluate(target.at, scope), value);
    else if (target.t === 'tuple' || target.t === 'list') yield* this.unpack(target.items, value, scope);
    else {
      if (target.t === 'slice') this.runtime.reportGap('slice assignment');
      raise('TypeError', 'cannot assign to expression');
    }
  }

  private *unpack(targets: readonly PyExpression[], value: PyValue, scope: PyScope): ShellProgram<void> {
    const items = [...(yield* collect(value))];
    const expected = targets.length;
    const found = items.length;
    const star = targets.findIndex(({ t }) => t === 'starred');
    if (star >= 0 && found >= expected - 1) items.splice(star, 0, items.splice(star, found - expected + 1));
    if (items.length > expected) raise('ValueError', `too many values to unpack (expected ${expected})`);
    if (items.length < expected)
      raise('ValueError', `not enough values to unpack (expected ${expected}, got ${found})`);
    for (const [i, each] of targets.entries()) yield* this.assign(each, items[i] ?? null, scope);
  }
}

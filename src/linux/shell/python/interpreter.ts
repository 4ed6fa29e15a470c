// A tree-walking interpreter for the statements of Python.
import type { ShellProgram } from '../program.ts';
import type { PyExceptClause, PyExpression, PyFunctionDefinition, PyStatement } from './ast.ts';
import { extendList } from './containerMethods.ts';
import { PythonEvaluator } from './evaluator.ts';
import { callSpecial, callValue, collect, createGenerator, iterate, setItem } from './objects.ts';
import { measureReachableSize, PyScope } from './scope.ts';
import {
  getExceptionClass,
  isTruthy,
  type PyArguments,
  PyClass,
  PyDict,
  PyException,
  PyFunction,
  PyInstance,
  type PyKeywords,
  PyModule,
  type PyStackFrame,
  PyTuple,
  type PyValue,
  raise,
} from './values.ts';

/** How a block exited; undefined if it completed normally. */
type BlockCompletion = { by: 'break' | 'continue' } | { by: 'return'; value: PyValue } | undefined;
type Statement<Type extends PyStatement['t']> = PyStatement & { t: Type };

/** Lower than CPython's limit of 1,000, because each call takes several frames of the JavaScript stack. */
const maxCallDepth = 300;

function bindArguments(
  { name, parameters }: PyFunctionDefinition,
  defaults: readonly (PyValue | undefined)[],
  call: { args: PyArguments; named: PyKeywords },
  scope: PyScope,
): void {
  const args = [...call.args];
  const named = new PyDict(call.named);
  for (const [i, { name: parameter, collects }] of parameters.entries()) {
    const positional = collects === '*' ? new PyTuple(args.splice(0)) : collects ? new PyDict(named) : args.shift();
    const value = [positional, named.get(parameter), defaults[i]].find((each) => each !== undefined);
    if (value === undefined) raise('TypeError', `${name}() missing 1 required positional argument: '${parameter}'`);
    if (collects === '**') named.clear();
    named.delete(parameter);
    scope.set(parameter, value);
  }

  const [unexpected] = named.keys();
  if (unexpected !== undefined) raise('TypeError', `${name}() got an unexpected keyword argument '${unexpected}'`);

  const taken = call.args.length - args.length;
  const given = call.args.length;
  if (given > taken)
    raise(
      'TypeError',
      `${name}() takes ${taken} positional argument${taken === 1 ? '' : 's'} but ${given} ${given === 1 ? 'was' : 'were'} given`,
    );
}

export class PythonInterpreter extends PythonEvaluator {
  private readonly globals = new PyScope();
  private readonly frames: PyStackFrame[] = [{ name: '<module>', line: 1 }];
  /** The exception that a bare `raise` raises again. */
  private handling: PyException | undefined;

  *run(body: readonly PyStatement[], file: string): ShellProgram<void> {
    this.globals.set('__name__', '__main__');
    this.globals.set('__file__', file);
    yield* this.block(body, this.globals);
  }

  /** The size in bytes of all values that the program can still reach. */
  get size(): number {
    const held = [...this.temporaries].map((each) => (each instanceof PyScope ? [...each.variables.values()] : each));
    return measureReachableSize([...this.globals.variables.values(), ...held]);
  }

  private *block(body: readonly PyStatement[], scope: PyScope): ShellProgram<BlockCompletion> {
    for (const statement of body) {
      const frame = this.frames.at(-1) as PyStackFrame;
      frame.line = statement.line;
      try {
        const completion = yield* this.statement(statement, scope);
        if (completion) return completion;
      } catch (error) {
        if (error instanceof PyException) error.frames ??= this.frames.map((each) => ({ ...each }));
        throw error;
      }
    }
    return undefined;
  }

  private *statement(s: PyStatement, scope: PyScope): ShellProgram<BlockCompletion> {
    switch (s.t) {
      case 'if':
        return yield* this.block(isTruthy(yield* this.evaluate(s.test, scope)) ? s.body : s.otherwise, scope);
      case 'while':
      case 'for':
        return yield* this.loop(s as Statement<'while' | 'for'>, scope);
      case 'return':
        return { by: 'return', value: s.value ? yield* this.evaluate(s.value, scope) : null };
      case 'break':
      case 'continue':
        return { by: s.t };
      case 'raise':
        throw yield* this.createException(s.value, scope);
      case 'try':
        return yield* this.withCleanup(this.tryExcept(s, scope), () => this.block(s.last, scope));
      case 'with':
        return yield* this.withContext(s, scope);
      default:
        yield* this.simpleStatement(s, scope);
        return undefined;
    }
  }

  private *simpleStatement(s: PyStatement, scope: PyScope): ShellProgram<void> {
    if (s.t === 'expression') yield* this.evaluate(s.value, scope);
    else if (s.t === 'assign') {
      const value = yield* this.evaluate(s.value, scope);
      for (const target of s.targets) yield* this.assign(target, value, scope);
    } else if (s.t === 'augmented') {
      const left = yield* this.evaluate(s.target, scope);
      const right = yield* this.evaluate(s.value, scope);
      if (s.operator === '+' && Array.isArray(left)) extendList(left, yield* collect(right));
      else yield* this.assign(s.target, yield* this.combine(s.operator, left, right), scope);
    } else if (s.t === 'assert') {
      if (!isTruthy(yield* this.evaluate(s.test, scope)))
        raise('AssertionError', s.message && (yield* this.evaluate(s.message, scope)));
    } else if (s.t === 'delete') yield* this.delete(s.target, scope);
    else if (s.t === 'global' || s.t === 'nonlocal')
      for (const name of s.names)
        scope.owners.set(name, (s.t === 'nonlocal' && scope.outer?.find(name)) || this.globals);
    else if (s.t === 'import') this.bindImport(s, scope);
    else if (s.t === 'def') {
      let value: PyValue = yield* this.defineFunction(s.definition, scope);
      for (const each of s.decorators.toReversed())
        value = yield* callValue(yield* this.evaluate(each, scope), [value]);
      scope.set(s.definition.name, value);
    } else if (s.t === 'class') yield* this.defineClass(s, scope);
  }

  private *delete(target: PyExpression, scope: PyScope): ShellProgram<void> {
    if (target.t === 'tuple') for (const each of target.items) yield* this.delete(each, scope);
    else if (target.t === 'name') scope.find(target.name)?.variables.delete(target.name);
    else if (target.t === 'index')
      setItem(yield* this.evaluate(target.of, scope), yield* this.evaluate(target.at, scope), undefined);
    else {
      this.runtime.reportGap('del of a slice or an attribute');
      raise('TypeError', 'cannot delete expression');
    }
  }

  private bindImport({ module, from, name }: Statement<'import'>, scope: PyScope): void {
    const [top = ''] = module.split('.');
    const found =
      this.runtime.module(module) ??
      raise('ModuleNotFoundError', `No module named '${this.runtime.module(top) ? module : top}'`);
    const members = found instanceof PyModule ? found.members : new Map<string, PyValue>();
    if (from === '*') for (const [each, value] of members) scope.set(each, value);
    // `import os.path` binds the name `os`.
    else if (from === undefined) scope.set(name || top, name ? found : (this.runtime.module(top) ?? found));
    else if (members.has(from)) scope.set(name, members.get(from) ?? null);
    else {
      this.runtime.reportGap(`${module}.${from}`);
      raise('ImportError', `cannot import name '${from}' from '${module}'`);
    }
  }

  private *defineClass({ name, base, body }: Statement<'class'>, scope: PyScope): ShellProgram<void> {
    const parent = base ? yield* this.evaluate(base, scope) : undefined;
    const cell = new PyScope(scope);
    const members = new PyScope(cell);
    this.classBodies.add(members);
    yield* this.block(body, members);

    const type = new PyClass(name, parent instanceof PyClass ? parent : undefined, members.variables);
    cell.set('__class__', type);
    scope.set(name, type);
  }

  /** The names in a class body are not visible inside its methods. */
  private readonly classBodies = new WeakSet<PyScope>();

  protected *defineFunction(definition: PyFunctionDefinition, scope: PyScope): ShellProgram<PyFunction> {
    const defaults: (PyValue | undefined)[] = [];
    for (const { fallback } of definition.parameters)
      defaults.push(fallback && (yield* this.evaluate(fallback, scope)));
    const outer = (this.classBodies.has(scope) && scope.outer) || scope;
    return new PyFunction(
      definition.name,
      (args, named) => {
        const locals = new PyScope(outer);
        bindArguments(definition, defaults, { args, named }, locals);
        return this.invoke(definition, locals);
      },
      () => outer.localValues(),
    );
  }

  private *invoke({ name, body, isGenerator }: PyFunctionDefinition, locals: PyScope): ShellProgram<PyValue> {
    if (isGenerator) return createGenerator(this.block(body, locals));
    if (this.frames.length > maxCallDepth) raise('RecursionError', 'maximum recursion depth exceeded');
    yield* this.runtime.step();
    this.frames.push({ name, line: 0 });
    try {
      const completion = yield* this.keepAlive(locals, this.block(body, locals));
      return completion?.by === 'return' ? completion.value : null;
    } finally {
      this.frames.pop();
    }
  }

  private *loop(s: Statement<'while' | 'for'>, scope: PyScope): ShellProgram<BlockCompletion> {
    const iterator = s.t === 'for' ? yield* iterate(yield* this.evaluate(s.iterable, scope)) : undefined;
    for (;;) {
      yield* this.runtime.step();
      const item = yield* s.t === 'for' && iterator
        ? iterator.next()
        : this.evaluate((s as Statement<'while'>).test, scope);
      if (item === undefined || (!iterator && !isTruthy(item))) return yield* this.block(s.otherwise, scope);
      if (s.t === 'for') yield* this.assign(s.target, item, scope);
      const completion = yield* this.block(s.body, scope);
      if (completion?.by === 'break') return undefined;
      if (completion?.by === 'return') return completion;
    }
  }

  private *createException(expression: PyExpression | undefined, scope: PyScope): ShellProgram<PyException> {
    if (!expression) return this.handling ?? raise('RuntimeError', 'No active exception to reraise');
    const given = yield* this.evaluate(expression, scope);
    const value = given instanceof PyClass ? yield* callValue(given) : given;
    return value instanceof PyInstance && value.type.isA(getExceptionClass('BaseException'))
      ? new PyException(value)
      : raise('TypeError', 'exceptions must derive from BaseException');
  }

  /** Like `finally`, but the cleanup does not run if the process is killed. */
  private *withCleanup(
    body: ShellProgram<BlockCompletion>,
    cleanUp: () => ShellProgram<BlockCompletion>,
  ): ShellProgram<BlockCompletion> {
    let completion: BlockCompletion;
    try {
      completion = yield* body;
    } catch (error) {
      const override = error instanceof PyException ? yield* cleanUp() : undefined;
      if (override) return override;
      throw error;
    }
    return (yield* cleanUp()) ?? completion;
  }

  private *withContext({ value, target, body }: Statement<'with'>, scope: PyScope): ShellProgram<BlockCompletion> {
    const context = yield* this.evaluate(value, scope);
    const entered = yield* callSpecial(context, '__enter__');
    if (target) yield* this.assign(target, entered === undefined ? context : entered, scope);
    return yield* this.withCleanup(this.block(body, scope), function* () {
      yield* callSpecial(context, '__exit__', [null, null, null]);
      return undefined;
    });
  }

  private *tryExcept({ body, handlers, otherwise }: Statement<'try'>, scope: PyScope): ShellProgram<BlockCompletion> {
    try {
      const completion = yield* this.block(body, scope);
      if (completion) return completion;
    } catch (error) {
      const handler = error instanceof PyException ? yield* this.findHandler(handlers, error, scope) : undefined;
      if (!handler || !(error instanceof PyException)) throw error;
      if (handler.name) scope.set(handler.name, error.value);
      this.handling = error;
      return yield* this.block(handler.body, scope);
    }
    return yield* this.block(otherwise, scope);
  }

  private *findHandler(
    handlers: readonly PyExceptClause[],
    { value }: PyException,
    scope: PyScope,
  ): ShellProgram<PyExceptClause | undefined> {
    for (const handler of handlers) {
      const types = handler.type ? yield* this.evaluate(handler.type, scope) : getExceptionClass('BaseException');
      const candidates = types instanceof PyTuple ? types.items : [types];
      if (candidates.some((type) => type instanceof PyClass && value.type.isA(type))) return handler;
    }
    return undefined;
  }
}

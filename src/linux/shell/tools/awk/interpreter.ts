// The awk interpreter. Any statement or expression may block on input or on a command.
import type { CommandCall } from '../../machine.ts';
import { yieldToScheduler } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { AwkArray } from './arrays.ts';
import type { AwkExpression, AwkLvalue, AwkProgram, AwkStatement } from './ast.ts';
import type { AwkCell, AwkEvaluator } from './evaluator.ts';
import { awkBuiltins } from './functions.ts';
import { AwkInput } from './input.ts';
import { AwkError, compileAwkRegex } from './lexer.ts';
import { AwkOutputs } from './outputs.ts';
import { AwkRecord } from './records.ts';
import { type AwkValue, compare, formatAwkPrintf, fromInput, isTrue, toAwkNumber, toAwkString } from './values.ts';

type ControlFlow = 'break' | 'continue' | 'next' | 'nextfile' | 'exit' | 'return' | undefined;

const operators: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '^': (a, b) => a ** b,
  '**': (a, b) => a ** b,
};
const comparisons: Readonly<Record<string, (order: number) => boolean>> = {
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '==': (order) => order === 0,
  '!=': (order) => order !== 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};

/** The number of loop iterations between yields to other processes. */
const iterationsPerYield = 2_000;
/** What that many records count toward the scheduler's steps. Splitting and matching make them slower than a loop's rounds. */
const recordsEffort = 50;
/** The array size limit, above which a simulated host is out of memory. */
const maxArrayElements = 4_000_000;
/** The call depth at which mawk's evaluation stack overflows. */
const maxCallDepth = 250;

export class AwkInterpreter implements AwkEvaluator {
  private readonly globals = new Map<string, AwkCell>();
  private locals: Map<string, AwkCell> | undefined;
  private depth = 0;
  private returned: AwkValue;
  private status = 0;
  readonly outputs: AwkOutputs;
  readonly record: AwkRecord;
  readonly input: AwkInput = new AwkInput(this);

  constructor(
    private readonly program: AwkProgram,
    readonly call: CommandCall,
  ) {
    this.outputs = new AwkOutputs(call);
    this.record = new AwkRecord(
      () => this.text('FS'),
      () => this.text('OFS'),
      (value) => this.toText(value),
      () => this.text('RS') === '',
    );
    const first: Readonly<Record<string, AwkValue>> = {
      FS: ' ',
      OFS: ' ',
      ORS: '\n',
      RS: '\n',
      SUBSEP: '\x1c',
      CONVFMT: '%.6g',
      OFMT: '%.6g',
      NR: 0,
      FNR: 0,
      RSTART: 0,
      RLENGTH: -1,
      FILENAME: '',
    };
    for (const [name, value] of Object.entries(first)) this.cell(name).value = value;
    this.cell('ENVIRON').list = new AwkArray(Object.entries(call.env).map(([name, value]) => [name, fromInput(value)]));
  }

  // ── variables ──

  cell(name: string): AwkCell {
    const found = this.locals?.get(name) ?? this.globals.get(name);
    if (found) return found;
    const created: AwkCell = {};
    this.globals.set(name, created);
    return created;
  }

  list(name: string): AwkArray {
    return ensureArray(this.cell(name));
  }

  text(name: string): string {
    return this.toText(this.globals.get(name)?.value);
  }

  set(name: string, value: AwkValue): void {
    if (name === 'NF') this.record.count = toAwkNumber(value);
    else this.cell(name).value = value;
  }

  get(name: string): AwkValue {
    if (name === 'NF') return this.record.count;
    const cell = this.cell(name);
    if (cell.list) throw new AwkError(`type error in arg(1) in call to ${name}`);
    return cell.value;
  }

  toText(value: AwkValue): string {
    return toAwkString(value, (this.globals.get('CONVFMT')?.value as string | undefined) ?? '%.6g');
  }

  /** Evaluates a subscript to a string key and records the access in the array. */
  private *key(list: AwkArray, keys: readonly AwkExpression[]): ShellProgram<string> {
    const parts: AwkValue[] = [];
    for (const key of keys) parts.push(yield* this.value(key));
    const text = parts.map((part) => this.toText(part)).join(this.text('SUBSEP'));
    if (list.has(text)) list.touch(text, typeof parts[0] === 'number' && parts.length === 1);
    return text;
  }

  /** Evaluates a subscript and creates the element if it does not exist. */
  private *place(list: AwkArray, keys: readonly AwkExpression[]): ShellProgram<string> {
    const before = list.size;
    const key = yield* this.key(list, keys);
    list.getOrInsert(key, undefined);
    if (list.size > maxArrayElements) throw new AwkError('run time error: out of memory');
    if (list.size > before) list.touch(key, keys[0]?.type === 'number' || /^(?:0|-?[1-9]\d{0,8})$/.test(key));
    return key;
  }

  *assign(target: AwkLvalue, value: AwkValue): ShellProgram<void> {
    if (target.type === 'variable') this.set(target.name, value);
    else if (target.type === 'element') {
      const list = this.list(target.name);
      list.set(yield* this.place(list, target.keys), value);
    } else this.record.assign(yield* this.index(target.of), value);
  }

  private *index(of: AwkExpression): ShellProgram<number> {
    const index = Math.trunc(toAwkNumber(yield* this.value(of)));
    if (index < 0) throw new AwkError(`attempt to access field ${index}`);
    return index;
  }

  // ── expressions ──

  *value(node: AwkExpression): ShellProgram<AwkValue> {
    switch (node.type) {
      case 'number':
      case 'string':
        return node.value;
      case 'variable':
        return this.get(node.name);
      case 'field':
        return this.record.get(yield* this.index(node.of));
      case 'element': {
        const list = this.list(node.name);
        return list.get(yield* this.place(list, node.keys));
      }
      case 'grouped':
        return yield* this.value(node.of);
      case 'pattern':
        return Number(compileAwkRegex(node.source).test(this.record.whole));
      case 'binary':
        return yield* this.binary(node);
      case 'logical': {
        const left = isTrue(yield* this.value(node.left));
        return Number(left === (node.operator === '||') ? left : isTrue(yield* this.value(node.right)));
      }
      case 'unary': {
        const value = yield* this.value(node.of);
        return node.operator === '!'
          ? Number(!isTrue(value))
          : node.operator === '-'
            ? -toAwkNumber(value)
            : toAwkNumber(value);
      }
      case 'choice':
        return yield* this.value(isTrue(yield* this.value(node.test)) ? node.yes : node.no);
      case 'in': {
        const list = this.list(node.name);
        return Number(list.has(yield* this.key(list, node.keys)));
      }
      case 'getline':
        return yield* this.input.getline(node);
      case 'builtin':
        return yield* (awkBuiltins[node.name] as (typeof awkBuiltins)[string])(this, node.args);
      case 'call':
        return yield* this.userFunction(node);
      default:
        return yield* this.changed(node);
    }
  }

  private *changed(node: Extract<AwkExpression, { type: 'assign' | 'step' }>): ShellProgram<AwkValue> {
    if (node.type === 'step') {
      const before = toAwkNumber(yield* this.value(node.target));
      yield* this.assign(node.target, before + node.by);
      return node.isBefore ? before + node.by : before;
    }
    let value = yield* this.value(node.value);
    const operate = operators[node.operator];
    if (operate) value = operate(toAwkNumber(yield* this.value(node.target)), toAwkNumber(value));
    yield* this.assign(node.target, value);
    return value;
  }

  private *binary({ operator, left, right }: Extract<AwkExpression, { type: 'binary' }>): ShellProgram<AwkValue> {
    const a = yield* this.value(left);
    if (operator === '~' || operator === '!~') {
      const source = right.type === 'pattern' ? right.source : this.toText(yield* this.value(right));
      return Number(compileAwkRegex(source).test(this.toText(a)) === (operator === '~'));
    }
    const b = yield* this.value(right);
    if (operator === ' ') return this.toText(a) + this.toText(b);
    const operate = operators[operator];
    if (operate) return operate(toAwkNumber(a), toAwkNumber(b));
    return Number(comparisons[operator]?.(compare(a, b, this.text('CONVFMT'))));
  }

  private *userFunction({ name, args }: Extract<AwkExpression, { type: 'call' }>): ShellProgram<AwkValue> {
    const definition = this.program.functions.get(name);
    if (!definition) throw new AwkError(`function ${name} never defined`);

    this.depth += 1;
    if (this.depth > maxCallDepth) throw new AwkError('program limit exceeded: eval stack size=1024');

    const frame = new Map<string, AwkCell>();
    for (const [i, parameter] of definition.parameters.entries()) {
      const arg = args[i];
      if (arg?.type === 'variable' && arg.name !== 'NF') {
        const { list, value, origin } = this.cell(arg.name);
        frame.set(
          parameter,
          list ? { list } : value === undefined ? { origin: origin ?? this.cell(arg.name) } : { value },
        );
      } else frame.set(parameter, arg ? { value: yield* this.value(arg) } : {});
    }

    const before = this.locals;
    this.locals = frame;
    this.returned = undefined;
    yield* this.run(definition.body);
    this.locals = before;
    this.depth -= 1;

    const value = this.returned;
    this.returned = undefined;
    return value;
  }

  // ── statements ──

  *run(node: AwkStatement): ShellProgram<ControlFlow> {
    switch (node.type) {
      case 'block':
        for (const each of node.body) {
          const flow = yield* this.run(each);
          if (flow) return flow;
        }
        return undefined;
      case 'expression':
        yield* this.value(node.of);
        return undefined;
      case 'print':
        yield* this.print(node);
        return undefined;
      case 'if': {
        const chosen = isTrue(yield* this.value(node.test)) ? node.yes : node.no;
        return chosen && (yield* this.run(chosen));
      }
      case 'while':
      case 'for':
      case 'each':
        return yield* this.loop(node);
      case 'delete': {
        const list = this.list(node.name);
        if (node.keys) list.delete(yield* this.key(list, node.keys));
        else list.clear();
        return undefined;
      }
      case 'leave':
        return node.how;
      case 'exit':
        if (node.value) this.status = toAwkNumber(yield* this.value(node.value)) & 255;
        return 'exit';
      case 'return':
        this.returned = node.value && (yield* this.value(node.value));
        return 'return';
    }
  }

  private *print({
    args,
    formatted: isFormatted,
    redirect,
  }: Extract<AwkStatement, { type: 'print' }>): ShellProgram<void> {
    const values: AwkValue[] = [];
    for (const arg of args) values.push(yield* this.value(arg));
    const to = redirect && { how: redirect.how, name: this.toText(yield* this.value(redirect.to)) };
    const shown = (value: AwkValue): string =>
      typeof value === 'number' ? toAwkString(value, this.text('OFMT')) : this.toText(value);
    const text = isFormatted
      ? formatAwkPrintf(this.toText(values[0]), values.slice(1), this.text('CONVFMT'))
      : (args.length === 0 ? this.record.whole : values.map(shown).join(this.text('OFS'))) + this.text('ORS');
    yield* this.outputs.print(text, to);
  }

  private *loop(node: Extract<AwkStatement, { type: 'while' | 'for' | 'each' }>): ShellProgram<ControlFlow> {
    if (node.type === 'each') {
      for (const key of this.list(node.name).inOrder()) {
        this.set(node.variable, fromInput(key));
        const flow = yield* this.run(node.body);
        if (flow === 'break') break;
        if (flow && flow !== 'continue') return flow;
      }
      return undefined;
    }
    if (node.type === 'for' && node.begin) yield* this.run(node.begin);
    for (let round = 0; ; round += 1) {
      if (round % iterationsPerYield === iterationsPerYield - 1) yield* yieldToScheduler(5);
      const isLate = node.type === 'while' && node.isLate && round === 0;
      if (!isLate && node.test && !isTrue(yield* this.value(node.test))) return undefined;
      const flow = yield* this.run(node.body);
      if (flow === 'break') return undefined;
      if (flow && flow !== 'continue') return flow;
      if (node.type === 'for' && node.step) yield* this.run(node.step);
    }
  }

  // ── rules ──

  *execute(): ShellProgram<number> {
    const { rules } = this.program;
    let flow: ControlFlow;
    for (const { when, body } of rules) if (when === 'BEGIN' && body && flow !== 'exit') flow = yield* this.run(body);
    if (flow !== 'exit' && rules.some(({ when }) => when !== 'BEGIN')) flow = yield* this.records();

    const before = this.status;
    for (const { when, body } of rules) {
      if (when !== 'END' || !body) continue;
      if ((yield* this.run(body)) === 'exit') break;
    }

    yield* this.outputs.end();
    return this.status || before;
  }

  private *records(): ShellProgram<ControlFlow> {
    const rules = this.program.rules.filter(({ when }) => typeof when === 'object');
    const open = new Set<unknown>();
    let count = 0;
    for (let line = yield* this.input.next(); line !== undefined; line = yield* this.input.next()) {
      if (++count % iterationsPerYield === 0) yield* yieldToScheduler(recordsEffort);
      this.record.set(line);
      for (const rule of rules) {
        if (!(yield* this.isChosen(rule.when as { from?: AwkExpression; to?: AwkExpression }, rule, open))) continue;
        const flow = rule.body
          ? yield* this.run(rule.body)
          : yield* this.outputs.print(this.record.whole + this.text('ORS'), undefined);
        if (flow === 'exit') return flow;
        if (flow === 'nextfile') this.input.leave();
        if (flow === 'next' || flow === 'nextfile') break;
      }
    }
    return undefined;
  }

  private *isChosen(
    { from, to }: { from?: AwkExpression; to?: AwkExpression },
    rule: unknown,
    open: Set<unknown>,
  ): ShellProgram<boolean> {
    if (!from) return true;
    if (!to) return isTrue(yield* this.value(from));
    if (!open.has(rule) && !isTrue(yield* this.value(from))) return false;
    open.add(rule);
    if (isTrue(yield* this.value(to))) open.delete(rule);
    return true;
  }
}

function ensureArray(cell: AwkCell): AwkArray {
  cell.list ??= cell.origin ? ensureArray(cell.origin) : new AwkArray();
  return cell.list;
}

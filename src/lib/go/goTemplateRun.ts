// Executes a parsed Go template. Mirrors text/template/exec.go, including its error messages.
import { errorMessage } from '../errors.ts';
import { getOwn, type Json } from '../json.ts';
import { goQuote } from './goFormat.ts';
import { convertArgument, convertConstant, GoArgumentError } from './goFunctions.ts';
import { goText } from './goPrintf.ts';
import {
  type GoTemplateCommand,
  type GoTemplateOperand,
  type GoTemplatePipeline,
  type GoTemplateTree,
  isEmptyTemplate,
  type TemplateNode,
} from './goTemplateAst.ts';
import {
  checkTemplateIterations,
  checkTemplateOutput,
  checkTemplateValue,
  GoTemplateError,
  isStackOverflow,
  TemplateLimitError,
} from './goTemplateErrors.ts';
import { builtinTemplateFunctions } from './goTemplateFunctions.ts';
import { parseTemplates } from './goTemplateParser.ts';
import { listRangeEntries } from './goTemplateRange.ts';
import type { GoTemplateOptions } from './goValues.ts';
import { type GoFunction, goTypeOf, isList, isMap, isTrue, taggedGoTypeOf } from './goValues.ts';

/** A set of templates that can reference each other by name. */
export class GoTemplates {
  readonly functions: Readonly<Record<string, GoFunction>>;
  /** The loop iterations and template calls so far, including those of nested sets. */
  readonly usage: { iterations: number };
  private readonly own = new Map<string, GoTemplateTree>();

  constructor(
    readonly options: GoTemplateOptions,
    /** A parent set. Its templates are visible here, but not the other way around. */
    private readonly outer?: GoTemplates,
  ) {
    this.usage = outer?.usage ?? { iterations: 0 };
    this.functions = { ...(outer?.functions ?? builtinTemplateFunctions), ...options.functions };
  }

  find(name: string): GoTemplateTree | undefined {
    return this.own.get(name) ?? this.outer?.find(name);
  }

  /**
   * Parses a template and the templates that it defines. Throws with Go's message, such as `template: output:1:
   * unclosed action`.
   */
  parse(name: string, text: string): GoTemplateTree {
    const read = parseTemplates(name, text, (each) => Object.hasOwn(this.functions, each));
    for (const [key, template] of read) if (!isEmptyTemplate(template) || !this.find(key)) this.own.set(key, template);
    return read.get(name) as GoTemplateTree;
  }

  /** Renders a template with the data. Throws GoTemplateError. */
  execute(template: GoTemplateTree, data: Json): string {
    const run = new GoTemplateExecutor(this, template, data);
    run.whole();
    return run.output;
  }
}

interface SourcePosition {
  at: number;
  source: string;
}

/**
 * The value of a variable or of dot. `isBoxed` marks a value taken from a map or slice, whose Go type is interface {}
 * regardless of its contents.
 */
interface BoundValue {
  value: Json;
  isBoxed: boolean;
}

type Block = Extract<TemplateNode, { kind: 'if' | 'with' | 'range' }>;
type Chain = Extract<GoTemplateOperand, { kind: 'field' | 'variable' | 'chain' }>;
type Signal = 'break' | 'continue' | undefined;

/** Marks that a command has no piped input. */
const absent = Symbol('absent');
const goMaxDepth = 100_000;
/** A stack overflow at this template depth or more is treated as infinite recursion. */
const infiniteRecursionDepth = 100;

/** Null exists only inside a map. Once passed on, it becomes a missing value. */
const nullToUndefined = (value: Json): Json => value ?? undefined;

/** Whether a collection's element type is interface {}. */
const hasInterfaceElements = (value: Json): boolean =>
  (isMap(value) || isList(value)) && taggedGoTypeOf(value)?.zero === undefined;

class GoTemplateExecutor {
  output = '';
  private readonly variables: (BoundValue & { name: string })[];
  private dot: BoundValue;
  private position: SourcePosition | undefined;

  constructor(
    private readonly templates: GoTemplates,
    private readonly template: GoTemplateTree,
    data: Json,
    private readonly depth = 0,
  ) {
    this.dot = { value: data, isBoxed: false };
    this.variables = [{ name: '$', ...this.dot }];
  }

  whole(): void {
    try {
      checkTemplateIterations(++this.templates.usage.iterations);
      this.run(this.template.nodes);
    } catch (error) {
      if (!(error instanceof TemplateLimitError)) throw error;
      // The partial output may be huge, and kubectl would print it.
      this.output = '';
      this.fail(error.message);
    }
  }

  private fail(message: string, cause?: unknown): never {
    const { text, source, name } = this.template;
    if (!this.position) throw new GoTemplateError(`template: ${name}: ${message}`, this.output, cause);
    const before = text.slice(0, this.position.at);
    const at = `${before.split('\n').length}:${Buffer.byteLength(before.slice(before.lastIndexOf('\n') + 1))}`;
    throw new GoTemplateError(
      `template: ${source}:${at}: executing ${goQuote(name)} at <${this.position.source}>: ${message}`,
      this.output,
      cause,
    );
  }

  private run(nodes: readonly TemplateNode[]): Signal {
    for (const node of nodes) {
      const signal = this.node(node);
      checkTemplateOutput(this.output.length);
      if (signal) return signal;
    }
    return undefined;
  }

  private node(node: TemplateNode): Signal {
    this.position = node;
    switch (node.kind) {
      case 'text':
        this.output += node.text;
        return undefined;
      case 'action': {
        const value = this.pipe(node.pipe);
        if (node.pipe.variables.length === 0) this.output += value === undefined ? '<no value>' : goText(value);
        return undefined;
      }
      case 'break':
      case 'continue':
        return node.kind;
      case 'template':
        this.invoke(node);
        return undefined;
      case 'range':
        return this.range(node);
      default:
        return this.branch(node);
    }
  }

  /** Executes nodes with a different value of dot. */
  private within(dot: BoundValue, nodes: readonly TemplateNode[]): Signal {
    const outer = this.dot;
    this.dot = dot;
    const signal = this.run(nodes);
    this.dot = outer;
    return signal;
  }

  private branch(node: Block): Signal {
    const scope = this.variables.length;
    const value = this.pipe(node.pipe);
    const dot = node.kind === 'with' && isTrue(value) ? { value, isBoxed: false } : this.dot;
    const signal = this.within(dot, isTrue(value) ? node.then : (node.otherwise ?? []));
    this.variables.length = scope;
    return signal;
  }

  private range(node: Block): Signal {
    const scope = this.variables.length;
    const { pipe } = node;
    const value = this.commands(pipe);
    const rounds = listRangeEntries(value, pipe.variables.length);
    if (typeof rounds === 'string') return this.fail(rounds);

    const isBoxed = hasInterfaceElements(value);
    for (const [key, item] of rounds) {
      checkTemplateIterations(++this.templates.usage.iterations);
      this.variables.length = scope;
      const bound = { value: item, isBoxed };
      const named = pipe.variables.length > 1 ? [{ value: key, isBoxed: false }, bound] : [bound];
      pipe.variables.forEach((name, i) => this.name(name, named[i] as BoundValue, pipe.isAssign));
      if (this.within(bound, node.then) === 'break') break;
    }

    this.variables.length = scope;
    return rounds.length === 0 ? this.run(node.otherwise ?? []) : undefined;
  }

  private invoke(node: Extract<TemplateNode, { kind: 'template' }>): void {
    const template = this.templates.find(node.name);
    if (!template) this.fail(`template ${goQuote(node.name)} not defined`);
    const inner = new GoTemplateExecutor(
      this.templates,
      template,
      node.pipe ? this.pipe(node.pipe) : undefined,
      this.depth + 1,
    );
    inner.output = this.output;
    try {
      inner.whole();
    } catch (error) {
      // The JavaScript stack overflows long before Go's depth limit.
      if (!isStackOverflow(error) || this.depth < infiniteRecursionDepth) throw error;
      this.position = node;
      this.fail(`exceeded maximum template depth (${goMaxDepth})`);
    }
    this.output = inner.output;
  }

  private name(name: string, bound: BoundValue, isAssign: boolean): void {
    if (!isAssign) {
      this.variables.push({ name, ...bound });
      return;
    }
    const variable = this.variables.findLast((candidate) => candidate.name === name);
    if (!variable) this.fail(`undefined variable: ${name}`);
    Object.assign(variable, bound);
  }

  private pipe(pipe: GoTemplatePipeline): Json {
    const value = this.commands(pipe);
    for (const name of pipe.variables) this.name(name, { value, isBoxed: false }, pipe.isAssign);
    return value;
  }

  private commands(pipe: GoTemplatePipeline): Json {
    this.position = pipe;
    let value: Json = absent;
    for (const command of pipe.commands) value = nullToUndefined(this.command(command, value));
    return value;
  }

  private command(command: GoTemplateCommand, final: Json): Json {
    const [first, ...rest] = command.args;
    if (first.kind === 'function') return this.named(first, command, rest, final);
    if (first.kind === 'field' || first.kind === 'chain' || first.kind === 'variable')
      return this.chain(first, rest, final);
    if (first.kind !== 'pipe') this.position = first;
    if (rest.length > 0 || final !== absent) this.fail(`can't give argument to non-function ${first.source}`);
    if (first.kind === 'nil') this.fail('nil is not a command');
    return this.operand(first);
  }

  private named(
    first: Extract<GoTemplateOperand, { kind: 'function' }>,
    node: SourcePosition,
    rest: readonly GoTemplateOperand[],
    final: Json,
  ): Json {
    const fn = this.templates.functions[first.name];
    this.position = first;
    return fn
      ? this.call(fn, first.name, node, rest, final)
      : this.fail(`${goQuote(first.name)} is not a defined function`);
  }

  private call(
    fn: GoFunction,
    name: string,
    node: SourcePosition,
    operands: readonly GoTemplateOperand[],
    final: Json,
    receiver: readonly Json[] = [],
  ): Json {
    const { takes, isVariadic } = fn;
    const given = operands.length + (final === absent ? 0 : 1);
    const least = takes.length - (isVariadic ? 1 : 0);
    if (isVariadic ? given < least : given !== least)
      this.fail(
        `wrong number of args for ${name}: want ${isVariadic ? `at least ${least} got ${operands.length}` : `${least} got ${given}`}`,
      );

    const typeAt = (i: number): string => takes[Math.min(i, takes.length - 1)] as string;
    const args: Json[] = [...receiver];
    for (const [i, operand] of operands.entries()) {
      const value = this.argument(operand, typeAt(i));
      if (fn.seeks !== undefined && isTrue(value) === fn.seeks) return value;
      args.push(value);
    }

    if (final !== absent) args.push(this.suitable(() => convertArgument(final, typeAt(operands.length))));
    try {
      return checkTemplateValue(fn.call(...args));
    } catch (error) {
      if (isStackOverflow(error)) throw error;
      this.position = node;
      return this.fail(`error calling ${name}: ${errorMessage(error)}`, error);
    }
  }

  private suitable(convert: () => Json): Json {
    try {
      return convert();
    } catch (error) {
      if (error instanceof GoArgumentError) return this.fail(error.message);
      throw error;
    }
  }

  private argument(operand: GoTemplateOperand, type: string): Json {
    this.position = operand;
    if (operand.kind === 'constant' || operand.kind === 'nil') {
      const value = operand.kind === 'nil' ? undefined : operand.value;
      return this.suitable(() => convertConstant(value, operand.source, type));
    }
    const value = this.operand(operand);
    return this.suitable(() => convertArgument(value, type));
  }

  private operand(operand: GoTemplateOperand): Json {
    switch (operand.kind) {
      case 'constant':
        return operand.value;
      case 'dot':
        return this.dot.value;
      case 'function':
        return this.named(operand, operand, [], absent);
      case 'pipe':
        return this.pipe(operand.pipe);
      case 'nil':
        return undefined;
      default:
        return this.chain(operand, [], absent);
    }
  }

  private startOf(chain: Chain): BoundValue {
    if (chain.kind === 'field') return this.dot;
    if (chain.kind === 'chain') return { value: nullToUndefined(this.operand(chain.of)), isBoxed: false };
    return (
      this.variables.findLast((variable) => variable.name === chain.name) ??
      this.fail(`undefined variable: ${chain.name}`)
    );
  }

  /** Evaluates a field chain. The last name may be a method, which receives the arguments. */
  private chain(chain: Chain, rest: readonly GoTemplateOperand[], final: Json): Json {
    this.position = chain;
    let { value, isBoxed } = this.startOf(chain);
    const last = chain.names.length - 1;
    if (last < 0 && (rest.length > 0 || final !== absent))
      this.fail(`can't give argument to non-function ${chain.source}`);
    chain.names.forEach((name, i) => {
      const receiver = value;
      value =
        i < last
          ? this.field(receiver, name, isBoxed, chain, [], absent)
          : this.field(receiver, name, isBoxed, chain, rest, final);
      isBoxed = hasInterfaceElements(receiver);
    });
    return value;
  }

  private field(
    value: Json,
    name: string,
    isBoxed: boolean,
    node: SourcePosition,
    rest: readonly GoTemplateOperand[],
    final: Json,
  ): Json {
    const { missingKey } = this.templates.options;
    if (value === null) this.fail(`nil pointer evaluating interface {}.${name}`);
    if (value === undefined)
      return missingKey === 'error' ? this.fail(`nil data; no entry for key ${goQuote(name)}`) : undefined;

    const type = typeof value === 'object' ? taggedGoTypeOf(value) : undefined;
    const method = type?.methods && getOwn(type.methods, name);
    if (method) return this.call(method, name, node, rest, final, [value]);

    const hasArguments = rest.length > 0 || final !== absent;
    const isMapping = isMap(value);
    if (!isMapping && !(type && !isList(value) && Object.hasOwn(value, name)))
      this.fail(`can't evaluate field ${name} in type ${isBoxed ? 'interface {}' : goTypeOf(value)}`);
    if (hasArguments)
      this.fail(
        isMapping
          ? `${name} is not a method but has arguments`
          : `${name} has arguments but cannot be invoked as function`,
      );

    if (Object.hasOwn(value, name) && value[name] !== undefined) return value[name];
    if (missingKey === 'error') this.fail(`map has no entry for key ${goQuote(name)}`);
    return missingKey === 'zero' ? (type?.zero ?? null) : undefined;
  }
}

// yq version 4: jq's language applied to YAML. Documents are processed one at a time, and unchanged parts keep their
// formatting.

import { type Document, isCollection, parseAllDocuments, Scalar, stringify } from 'yaml';
import { getOwn } from '#lib/json.ts';
import { parseYamlDocuments } from '#lib/yaml/yaml.ts';
import { YamlError } from '#lib/yaml/yamlCursor.ts';
import { type CommandCall, FileError, type ShellCommand } from '../../machine.ts';
import { readAll, write } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { applyJqFormat, toJqString } from '../jq/formats.ts';
import { jqNativeFunctions } from '../jq/functions.ts';
import { JqInterpreter } from '../jq/interpreter.ts';
import { formatJqJson, parseJqJson } from '../jq/json.ts';
import { JqSyntaxError } from '../jq/lexer.ts';
import { getJqLibrary as jqLibrary } from '../jq/library.ts';
import { checkNames } from '../jq/names.ts';
import { createRootScope } from '../jq/scope.ts';
import { isArray, isObject, isTrue, JqError, type JqValue } from '../jq/values.ts';
import { compileOptionSpecs, OptionError, parseToolOptions, type ToolOptions } from '../options.ts';
import {
  createYqFunctions,
  loadYqLibrary,
  operateLeniently,
  readYqProgram,
  type YqDocumentSource,
} from './functions.ts';
import { valueToYamlNode, yamlNodeToValue } from './nodes.ts';

const known = compileOptionSpecs([
  'o|output-format=',
  'p|input-format=',
  'i|inplace',
  'n|null-input',
  'r|unwrapScalar=?',
  'P|prettyPrint',
  'e|exit-status',
  'j|tojson',
  'I|indent=',
  'N|no-doc',
  'C|colors',
  'M|no-colors',
  's|split-exp=',
  'f|front-matter=',
  'from-file=',
  'expression=',
  'V|version',
  'h|help',
  'v|verbose',
  'security-disable-env-ops',
  'security-disable-file-ops',
  '0|nul-output',
  'string-interpolation=?',
  'yaml-fix-merge-anchor-to-spec=?',
]);
const formats: Readonly<Record<string, string>> = {
  j: 'json',
  y: 'yaml',
  yml: 'yaml',
  p: 'props',
  properties: 'props',
  c: 'csv',
  t: 'tsv',
  a: 'yaml',
  auto: 'yaml',
  s: 'shell',
};

/** A fatal error; yq exits with status 1. */
class YqError extends Error {}

interface Input {
  source: YqDocumentSource;
  value: JqValue;
  document: Document | undefined;
  /** JSON input produces JSON output by default. */
  isJson?: boolean;
}

/** Serializes a value as YAML without the final newline. */
function formatYaml(value: JqValue, indent: number, plainStyle: boolean, before?: unknown): string {
  if (!isArray(value) && !isObject(value)) return toJqString(value);
  const node = valueToYamlNode(value, before);
  if (plainStyle && isCollection(node)) node.flow = false;
  return stringify(node, {
    indent: Math.max(1, indent),
    indentSeq: true,
    lineWidth: 0,
    flowCollectionPadding: false,
    aliasDuplicateObjects: false,
  }).replace(/\n$/, '');
}

function properties(value: JqValue, path = ''): string[] {
  if (isArray(value)) return value.flatMap((one, i) => properties(one, path ? `${path}.${i}` : String(i)));
  if (isObject(value)) return [...value].flatMap(([key, one]) => properties(one, path ? `${path}.${key}` : key));
  return [`${path} = ${toJqString(value)}`];
}

class YqEvaluator {
  private source: YqDocumentSource = { file: '', fileIndex: 0, documentIndex: 0 };
  private before: YqDocumentSource | undefined;
  private readonly jq: JqInterpreter;
  private readonly known: readonly string[];
  private readonly format: string;
  hasOutput = false;

  constructor(
    readonly call: CommandCall,
    private readonly options: ToolOptions,
  ) {
    const requested = options.has('j') ? 'json' : (options.value('o') ?? 'yaml').replace(/^=/, '');
    this.format = getOwn(formats, requested) ?? requested;
    if (!['json', 'yaml', 'props', 'csv', 'tsv'].includes(this.format))
      throw new YqError(
        `unknown format '${requested}' please use [yaml|json|props|csv|tsv|xml|base64|uri|toml|shell|lua|ini]`,
      );

    const own = createYqFunctions(
      () => this.source,
      (value) => `${formatYaml(value, 2, false)}\n`,
      (path) => call.shell.readFile(path),
    );
    const host = {
      input: () => undefined,
      debug: () => {},
      now: () => call.shell.machine.now() / 1000,
      environment: new Map(Object.entries(call.env)),
      line: 0,
      fileName: null,
    };
    const defined = [...jqLibrary(), ...loadYqLibrary()];
    this.known = [
      ...defined.map(({ name, parameters }) => `${name}/${parameters.length}`),
      ...Object.keys({ ...jqNativeFunctions, ...own }),
      '$ENV',
    ];

    this.jq = new JqInterpreter(host, createRootScope(defined), { ...jqNativeFunctions, ...own }, operateLeniently);
  }

  private shown(value: JqValue, { document, isJson }: Input): string {
    const { options } = this;
    const format = options.has('o') || options.has('j') || !isJson ? this.format : 'json';
    const indent = Number(options.value('I')?.replace(/^=/, '') ?? 2);
    if (format === 'json') return formatJqJson(value, { indent: ' '.repeat(indent), colors: options.has('C') });
    if (format === 'props') return properties(value).join('\n');
    if (format === 'csv' || format === 'tsv')
      return (isArray(value) && value[0] !== undefined && isArray(value[0]) ? value : [value])
        .map((row) => applyJqFormat(format, row))
        .join('\n');
    return formatYaml(value, indent, options.has('P'), document?.contents);
  }

  /** Reports an unknown function as a lexer error, like yq. The argument of `env(...)` is not treated as a function. */
  read(program: string): void {
    const variables = [...program.matchAll(/\benv\(\s*(\w+)|\bstrenv\(\s*(\w+)/g)].map(
      ([, name, other]) => `${name ?? other}/0`,
    );
    try {
      checkNames(readYqProgram(program), new Set([...this.known, ...variables]));
    } catch (error) {
      if (error instanceof JqSyntaxError && / is not defined$/.test(error.message)) throw lexerError(program, error.at);
      throw error;
    }
  }

  /** -s: writes a document to a separate file, named by evaluating an expression on it. */
  writeSplitFile(name: string, program: string, input: Input, index: number): void {
    this.source = input.source;
    const [first] = this.jq.all(readYqProgram(name.replaceAll('$index', String(index))), input.value);
    const text = this.output(program, input);
    const { shell } = this.call;
    shell.machine.files.write(
      shell.resolve(`${toJqString(first ?? index)}.${this.format === 'json' ? 'json' : 'yml'}`),
      text,
    );
  }

  /** Returns the expression's output for one input, with `---` between documents. */
  output(program: string, input: Input): string {
    const { source, value } = input;
    this.source = source;
    let out = '';
    for (const one of this.jq.all(readYqProgram(program), value)) {
      const isNext =
        this.before !== undefined &&
        (this.before.documentIndex !== source.documentIndex || this.before.fileIndex !== source.fileIndex);
      if (isNext && this.format === 'yaml' && !this.options.has('N')) out += '---\n';
      this.before = source;
      this.hasOutput ||= isTrue(one);
      out += `${this.shown(one, input)}\n`;
    }
    return out;
  }
}

/** Returns the Go YAML parser's error message and position, or undefined if the text is valid. */
function findYamlError(text: string): string | undefined {
  try {
    parseYamlDocuments(text);
    return undefined;
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    const { problem, at } = error;
    const place = `line ${at.line + 1}${at.column > 0 ? `, column ${at.column + 1}` : ''}`;
    if (problem.includes('cannot start any token')) return `while scanning for the next token at ${place}: ${problem}`;
    const kind = /',' or '(.)'/.exec(problem)?.[1];
    if (kind)
      return `while parsing a flow ${kind === ']' ? 'sequence' : 'mapping'} at <unknown position>: line ${at.line}: ${problem}`;
    return problem.includes('expected key')
      ? `while parsing a block mapping at <unknown position>: ${place}: ${problem}`
      : `${place}: ${problem}`;
  }
}

function parseInputs(text: string, file: string, fileIndex: number, format: string): Input[] {
  if (format === 'json')
    return [
      { source: { file, fileIndex, documentIndex: 0 }, value: parseJqJson(text), document: undefined, isJson: true },
    ];
  const documents: Document[] = parseAllDocuments(text);
  const error = documents.flatMap(({ errors }) => errors)[0];
  if (error)
    throw new YqError(`bad file '${file}': yaml: ${findYamlError(text) ?? error.message.split(/ at line|\n/, 1)[0]}`);
  return documents.map((document, documentIndex) => {
    // Attach comments at the top of the file to the root node.
    if (document.commentBefore && isCollection(document.contents))
      document.contents.commentBefore = [document.commentBefore, document.contents.commentBefore]
        .filter(Boolean)
        .join('\n');
    return {
      source: { file, fileIndex, documentIndex },
      value: yamlNodeToValue(document.contents ?? new Scalar(null), document),
      document,
    };
  });
}

function* readInput(call: CommandCall, name: string): ShellProgram<string> {
  try {
    return name === '-' ? yield* readAll(call.input) : call.shell.readFile(name);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new YqError(`open ${name}: ${error.message.toLowerCase()}`);
  }
}

/** Splits the operands into the subcommand, the expression and the names of the files. */
function parseOperands(
  call: CommandCall,
  options: ToolOptions,
): { isEvalAll: boolean; program: string; words: string[] } {
  const words = [...options.words];
  const isEvalAll = ['ea', 'eval-all'].includes(words[0] ?? '');
  if (isEvalAll || ['e', 'eval'].includes(words[0] ?? '')) words.shift();

  const isFile = (word: string | undefined): boolean =>
    word !== undefined && call.shell.machine.files.stat(call.shell.resolve(word))?.directory === false;
  const fromFile = options.value('from-file');
  const given = options.value('expression') ?? (fromFile === undefined ? undefined : call.shell.readFile(fromFile));
  const program = given ?? (isFile(words[0]) || words.length === 0 ? '.' : (words.shift() as string));
  return { isEvalAll, program, words };
}

function* readDocuments(call: CommandCall, options: ToolOptions, names: readonly string[]): ShellProgram<Input[]> {
  const givenFormat = (options.value('p') ?? '').replace(/^=/, '').replace(/^j$/, 'json');
  const inputs: Input[] = [];
  for (const [i, name] of names.entries()) {
    const format = givenFormat || (name.endsWith('.json') ? 'json' : 'yaml');
    for (const input of parseInputs(yield* readInput(call, name), name, i, format))
      inputs.push({ ...input, isJson: input.isJson === true && !options.has('p') });
  }
  return inputs;
}

function* run(call: CommandCall, options: ToolOptions): ShellProgram<number> {
  const { isEvalAll, program, words } = parseOperands(call, options);
  rejectUnsupportedKeywords(program);

  const evaluator = new YqEvaluator(call, options);
  evaluator.read(isEvalAll ? rewriteForEvalAll(program) : program);
  if (options.has('n')) {
    yield* write(
      call.out,
      evaluator.output(program, {
        source: { file: '', fileIndex: 0, documentIndex: 0 },
        value: null,
        document: undefined,
      }),
    );
    return options.has('e') && !evaluator.hasOutput ? 1 : 0;
  }

  if (options.has('i') && words.length === 0)
    throw new YqError('write in place flag only applicable when giving an expression and at least one file');
  const inputs = yield* readDocuments(call, options, words.length > 0 ? words : ['-']);
  const apart = options.value('s');
  if (apart !== undefined) {
    for (const [i, input] of inputs.entries()) evaluator.writeSplitFile(apart, program, input, i);
    return 0;
  }

  const text = isEvalAll
    ? evaluator.output(rewriteForEvalAll(program), {
        source: (inputs[0] as Input).source,
        value: inputs.map(({ value }) => value),
        document: undefined,
      })
    : inputs.map((input) => evaluator.output(program, input)).join('');
  if (options.has('i')) call.shell.machine.files.write(call.shell.resolve(words[0] as string), text);
  else yield* write(call.out, text);
  if (options.has('e') && !evaluator.hasOutput) throw new YqError('no matches found');

  return 0;
}

/**
 * Rewrites an eval-all expression to run on an array of all documents: `select(fileIndex == 0) * select(fileIndex ==
 * 1)`, `. as $item ireduce ({}; . * $item)`.
 */
const rewriteForEvalAll = (program: string): string => {
  const whole = program
    .replace(/select\(\s*(?:fileIndex|fi|file_index)\s*==\s*(\d+)\s*\)/g, '.[$1]')
    .replace(/^\s*\.\s+as\s+(\$\w+)\s+ireduce\s*/, 'reduce .[] as $1 ')
    .replace(/^\s*\[([\s\S]*)\]\s*$/, '[.[] | $1]');
  return whole === program ? `.[] | (${program})` : whole;
};

/** jq keywords that yq lacks. yq's lexer fails at the first of them. */
const unsupportedKeywords = /(?:^|[\s(|,;])(if|reduce|foreach|def|try|label)\b/;

function lexerError(program: string, at: number): YqError {
  const rest = program.slice(at);
  return new YqError(
    `1:${at + 1}: lexer: invalid input text ${JSON.stringify(rest.length > 16 ? `${rest.slice(0, 16)}...` : rest)}`,
  );
}

/** Rejects unsupported keywords, even if there is no input to process. */
function rejectUnsupportedKeywords(program: string): void {
  const bare = program.replace(/"(?:\\.|[^"\\])*"/g, (text) => '"'.repeat(text.length));
  const found = unsupportedKeywords.exec(bare);
  if (found?.[1]) throw lexerError(program, found.index + found[0].length - found[1].length);
}

/** yq accepts `=` as a separator after short options too, as in `-o=json`. */
const normalizeShortOption = (arg: string): string => arg.replace(/^-([opIrs])=/, '-$1');

export const yq: ShellCommand = function* (call) {
  const fail = (text: string): number => {
    call.err.push(`Error: ${text}\n`);
    return 1;
  };
  try {
    const options = parseToolOptions(call.args.map(normalizeShortOption), known);
    if (options.has('V')) {
      call.out.push('yq (https://github.com/mikefarah/yq/) version v4.53.2\n');
      return 0;
    }
    if (call.args.length === 0 && call.input.terminal) {
      call.out.push('Usage:\n  yq [flags]\n  yq [command]\n');
      return 0;
    }
    return yield* run(call, options);
  } catch (error) {
    if (error instanceof OptionError)
      return fail(
        error.message
          .replace(/^unrecognized option '(.*)'$/, 'unknown flag: $1')
          .replace(/^invalid option -- '(.)'$/, "unknown shorthand flag: '$1' in -$1"),
      );
    if (error instanceof JqSyntaxError)
      return fail(
        /end of file/.test(error.message) && /\[[^\]]*$/.test(call.args.join(' '))
          ? 'bad expression, could not find matching `]`'
          : `invalid expression: ${error.message.replace(/^syntax error, /, '')}`,
      );
    if (error instanceof YqError || error instanceof JqError || error instanceof FileError) return fail(error.message);
    throw error;
  }
};

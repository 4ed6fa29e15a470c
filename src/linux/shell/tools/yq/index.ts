// yq version 4, for YAML and JSON. Anything else that the real program supports gets the lab's notice.
import { getOwn } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { type CommandCall, FileError, type ShellCommand } from '../../machine.ts';
import { readAll, write } from '../../streams.ts';
import type { ShellProgram } from '../../tasks.ts';
import { JqError } from '../jq/values.ts';
import {
  compileOptionSpecs,
  OptionError,
  parseToolOptions,
  type ToolOptions,
  UnsimulatedOptionError,
} from '../options.ts';
import { YqContext, type YqHost } from './context.ts';
import { YqError, YqLimitError } from './errors.ts';
import { evaluate } from './evaluate.ts';
import { parseJsonNodes } from './json.ts';
import { createInteger, createScalar, type YqNode } from './nodes.ts';
import { parseYqExpression, type YqExpression } from './parser.ts';
import { type YqOutputOptions, YqPrinter } from './printer.ts';
import { listDescendants } from './traverse.ts';
import { parseYamlNodes } from './yaml.ts';

const simulatedOptions = `o|output-format= p|input-format= i|inplace n|null-input r|unwrapScalar=? P|prettyPrint e|exit-status
  j|tojson I|indent= N|no-doc C|colors M|no-colors s|split-exp= from-file= expression= V|version h|help 0|nul-output
  c|yaml-compact-seq-indent security-disable-env-ops security-disable-file-ops`;
const otherOptions = `f|front-matter v|verbose csv-auto-parse csv-separator debug-node-info header-preprocess lua-globals
  lua-prefix lua-suffix lua-unquoted properties-array-brackets properties-separator security-enable-system-operator
  shell-key-separator split-exp-file string-interpolation tsv-auto-parse xml-attribute-prefix xml-content-name
  xml-directive-name xml-keep-namespace xml-proc-inst-prefix xml-raw-token xml-skip-directives xml-skip-proc-inst
  xml-strict-mode yaml-fix-merge-anchor-to-spec`;
const known = compileOptionSpecs([
  ...simulatedOptions.split(/\s+/),
  ...otherOptions.split(/\s+/).map((spec) => `!${spec}`),
]);

const usage = 'Usage:\n  yq [flags]\n  yq [command]\n';

type YqFormat = YqOutputOptions['format'];

const formats: Readonly<Record<string, YqFormat>> = { yaml: 'yaml', yml: 'yaml', y: 'yaml', json: 'json', j: 'json' };
const otherFormats =
  'kyaml ky props p properties csv c tsv t xml x base64 uri toml hcl h tf shell s sh lua l ini i'.split(' ');

/** Returns undefined for the automatic format. */
function parseFormat(name = 'auto'): YqFormat | undefined {
  if (otherFormats.includes(name)) throw new YqLimitError(`the format ${name} in yq`);
  const format = getOwn(formats, name);
  if (format || name === 'auto' || name === 'a') return format;
  throw new YqError(
    `unknown format '${name}' please use [yaml|y|kyaml|ky|json|j|props|p|csv|c|tsv|t|xml|x|base64|uri|toml|hcl|h|shell|s|lua|l|ini|i]`,
  );
}

/** The first file's extension decides the format of all files, and that of the output. */
function chooseFormats(options: ToolOptions, firstFile = ''): { input: YqFormat; output: YqFormat } {
  const extension = /\.(\w+)$/.exec(firstFile.toLowerCase())?.[1] ?? '';
  const given = parseFormat(options.value('p'));
  const input =
    given ?? (otherFormats.includes(extension) ? parseFormat(extension) : getOwn(formats, extension)) ?? 'yaml';
  return { input, output: options.has('j') ? 'json' : (parseFormat(options.value('o')) ?? (given ? 'yaml' : input)) };
}

function createPrinter(options: ToolOptions, format: YqFormat): YqPrinter {
  const indent = options.value('I') ?? '2';
  if (!/^\d{1,3}$/.test(indent)) throw new YqLimitError(`the indent ${JSON.stringify(indent)} in yq`);
  return new YqPrinter({
    format,
    indent: Number(indent),
    isCompact: options.has('c'),
    unwrapsScalars: options.has('r') ? options.value('r') !== 'false' : format === 'yaml',
    hasSeparators: !options.has('N'),
    hasColors: options.has('C'),
    terminator: options.has('0') ? '\0' : '\n',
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

interface YqOperands {
  isEvalAll: boolean;
  expression: string;
  files: string[];
}

function* parseOperands(call: CommandCall, options: ToolOptions): ShellProgram<YqOperands> {
  const files = [...options.words];
  const isEvalAll = ['ea', 'eval-all'].includes(files[0] ?? '');
  if (isEvalAll || ['e', 'eval'].includes(files[0] ?? '')) files.shift();

  const [first = '-'] = files;
  const isFile = first === '-' || call.shell.machine.files.stat(call.shell.resolve(first))?.directory === false;
  const script = options.value('from-file') ?? (isFile && first.endsWith('.yq') ? files.shift() : undefined);
  const given = script === undefined ? options.value('expression') : yield* readInput(call, script);
  const expression = given?.replaceAll('\r\n', '\n') ?? (isFile ? '' : (files.shift() as string));
  return { isEvalAll, expression, files };
}

/** Without any document, the expression is evaluated on null. */
function* readDocuments(call: CommandCall, files: readonly string[], format: YqFormat): ShellProgram<YqNode[]> {
  const documents: YqNode[] = [];
  for (const [fileIndex, file] of files.entries()) {
    const text = yield* readInput(call, file);
    try {
      for (const [documentIndex, root] of (format === 'json' ? parseJsonNodes(text) : parseYamlNodes(text)).entries())
        documents.push(Object.assign(root, { source: { file, fileIndex, documentIndex } }));
    } catch (error) {
      throw error instanceof YqError ? new YqError(`bad file '${file}': ${error.message}`) : error;
    }
  }
  return documents.length > 0 ? documents : [createScalar('!!null', '')];
}

/** `-P` removes all styles, except the quotes that keep a string from being a boolean in YAML 1.1. */
function removeStyles(root: YqNode): void {
  for (const node of listDescendants(root, true))
    if (node.tag !== '!!str' || !/^(y|yes|n|no|on|off)$/i.test(node.text)) node.style = '';
}

function nameSplitFile(name: YqExpression, context: YqContext, index: number, format: YqFormat): string {
  const stem = context.withVariable('$index', createInteger(index)).run(name)[0]?.text ?? '';
  return /\.[a-z\d]+$/i.test(stem) ? stem : `${stem}.${format === 'json' ? 'json' : 'yml'}`;
}

function* run(call: CommandCall, options: ToolOptions): ShellProgram<number> {
  const { shell } = call;
  const { isEvalAll, expression, files } = yield* parseOperands(call, options);
  const [firstFile = '-'] = files;
  if (options.has('i') && firstFile === '-')
    throw new YqError('write in place flag only applicable when giving an expression and at least one file');
  if (options.has('i') && options.has('s')) throw new YqError('write in place cannot be used with split file');
  if (options.has('n') && files.length > 0) throw new YqError('cannot pass files in when using null-input flag');

  const { input, output } = chooseFormats(options, firstFile);
  const printer = createPrinter(options, output);
  const program = parseYqExpression(expression);
  const splitName = options.has('s') ? parseYqExpression(options.value('s') ?? '') : undefined;
  const readsStandardInput = files.length === 0 && !options.has('n') && (!call.input.terminal || expression === '');
  const documents = yield* readDocuments(call, readsStandardInput ? ['-'] : files, input);
  const host: YqHost = {
    environment: options.has('security-disable-env-ops') ? undefined : call.env,
    readFile: options.has('security-disable-file-ops') ? undefined : (path) => shell.readFile(path),
    joined: new Set(isEvalAll ? documents : []),
    evaluate,
  };

  const texts: string[] = [];
  for (const group of isEvalAll ? [documents] : documents.map((document) => [document])) {
    const context = new YqContext(host, group);
    const start = texts.length;
    for (const result of context.run(program)) {
      if (options.has('P')) removeStyles(result);
      const name = splitName && nameSplitFile(splitName, context.on(result), texts.length, output);
      texts.push(printer.format(result));
      if (name) shell.machine.files.write(shell.resolve(name), texts.at(-1) ?? '');
    }
    if (!splitName && !options.has('i')) yield* write(call.out, texts.slice(start).join(''));
  }

  if (options.has('e') && !printer.hasMatch) throw new YqError('no matches found');
  if (options.has('i')) shell.machine.files.write(shell.resolve(firstFile), texts.join(''));
  return 0;
}

/** yq accepts `=` as a separator after short options too, as in `-o=json`. */
const normalizeShortOption = (arg: string): string =>
  arg.replace(/^-r=/, '--unwrapScalar=').replace(/^(-[a-zA-Z]*[opIs])=/, '$1');

function formatFailure(error: unknown): string {
  if (error instanceof UnsimulatedOptionError) return formatLimitNotice(`yq ${error.option}`);
  if (error instanceof YqLimitError) return formatLimitNotice(error.message);
  if (error instanceof OptionError)
    return `Error: ${error.message
      .replace(/^unrecognized option '(.*)'$/, 'unknown flag: $1')
      .replace(/^invalid option -- '(.)'$/, "unknown shorthand flag: '$1' in -$1")}\n`;
  if (error instanceof YqError || error instanceof JqError || error instanceof FileError)
    return `Error: ${error.message}\n`;
  throw error;
}

export const yq: ShellCommand = function* (call) {
  try {
    const options = parseToolOptions(call.args.map(normalizeShortOption), known);
    if (options.has('V')) call.out.push('yq (https://github.com/mikefarah/yq/) version v4.53.2\n');
    else if (options.has('h') || (call.args.length === 0 && call.input.terminal)) call.out.push(usage);
    else return yield* run(call, options);
    return 0;
  } catch (error) {
    call.err.push(formatFailure(error));
    return 1;
  }
};

// yq's functions that convert between values and text, and those that read files and the environment.
import { getOwn } from '#lib/json.ts';
import { FileError } from '../../../machine.ts';
import { applyJqFormat } from '../../jq/formats.ts';
import type { YqContext } from '../context.ts';
import { YqError, YqLimitError } from '../errors.ts';
import { formatJsonNode } from '../json.ts';
import { createNull, createSequence, createString, inPlaceOf, numberOf, type YqNode } from '../nodes.ts';
import { formatYamlNode, parseYamlNodes } from '../yaml.ts';
import { mapEachNode, withArgument, type YqFunction, type YqFunctions } from './define.ts';
import { assignmentHint, requireText } from './strings.ts';

const defineEncoder =
  (encode: (node: YqNode, indent: number) => string, defaultIndent: number): YqFunction =>
  (context, argument) => {
    const indent = argument?.type === 'literal' ? numberOf(argument.value) : defaultIndent;
    return context.nodes.map((node) => {
      const text = encode(node, indent);
      return inPlaceOf(node, createString(node.isChomped ? text.replace(/\n+$/, '') : text));
    });
  };

const toYaml = defineEncoder(
  (node, indent) => (node.kind === 'scalar' ? `${node.text}\n` : formatYamlNode(node, { indent })),
  2,
);
const encodeJson = (node: YqNode, indent: number): string => formatJsonNode(node, indent) + (indent > 0 ? '\n' : '');
const parseFirst = (text: string): YqNode => parseYamlNodes(text)[0] ?? createNull();
const fromYaml = mapEachNode(({ text }) => Object.assign(parseFirst(text), { isChomped: !text.endsWith('\n') }));

/** A sequence is one row, and a sequence of sequences several. */
const defineRowEncoder = (separator: string): YqFunction =>
  mapEachNode((node) => {
    if (node.kind === 'scalar') return createString(node.text);
    if (node.kind !== 'seq') throw new YqError(`csv encoding only works for arrays, got: ${node.tag}`);
    const formatCell = ({ kind, text }: YqNode): string => {
      if (kind !== 'scalar') throw new YqLimitError('writing maps or nested arrays as CSV or TSV with yq');
      return text.includes(separator) || /["\r\n]|^\s/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
    };
    const rows = node.children[0]?.kind === 'seq' ? node.children : [node];
    return createString(rows.map(({ children }) => children.map(formatCell).join(separator)).join('\n'));
  });

const uriAdvice = 'Please first pipe through another encoding operator to convert the value to a string';
const requireUriText = (node: YqNode): string =>
  requireText(node, `cannot encode ${node.tag} as URI, can only operate on strings. ${uriAdvice}`);

function decodeBase64({ text }: YqNode): YqNode {
  const data = text.trim().replace(/[\r\n]/g, '');
  const invalid = data.replace(/={1,2}$/, '').search(/[^A-Za-z0-9+/]/);
  if (invalid >= 0) throw new YqError(`illegal base64 data at input byte ${invalid}`);
  return createString(applyJqFormat('base64d', data));
}

function requireEnvironment({ host }: YqContext): Readonly<Record<string, string>> {
  if (!host.environment) throw new YqError('env operations have been disabled');
  return host.environment;
}

const defineVariableReader = (read: (value: string, name: string) => YqNode): YqFunction =>
  withArgument((context, argument) => {
    const name = context.run(argument)[0]?.text ?? '';
    return [read(getOwn(requireEnvironment(context), name) ?? '', name)];
  });

const variablePattern = /\$(?:(\$)|(\w+)|\{(\w+)(?:(:?)[-=]([^}]*))?\}|\{)/g;

/** The options are `nu` (no unset variables), `ne` (no empty ones) and `ff` (only the first error). */
function substituteVariables(text: string, environment: Readonly<Record<string, string>>, options: string): string {
  const errors: string[] = [];
  const result = text.replace(variablePattern, (whole, dollar, bare, braced, colon, fallback) => {
    if (whole === '${') throw new YqLimitError("this form of a variable in yq's envsubst");
    if (dollar) return dollar;
    const name = bare ?? braced;
    const value = getOwn(environment, name);
    if (fallback !== undefined && (value === undefined || (colon && value === ''))) return fallback;
    if (value === undefined && options.includes('nu')) errors.push(`variable \${${name}} not set`);
    if (value === '' && options.includes('ne')) errors.push(`variable \${${name}} set but empty`);
    return value ?? '';
  });
  if (errors.length > 0) throw new YqError(errors.slice(0, options.includes('ff') ? 1 : undefined).join('\n'));
  return result;
}

const defineLoader = (parse: (text: string) => YqNode): YqFunction =>
  withArgument((context, argument) =>
    context.nodes.map((node) => {
      const [name] = context.on(node).readOnly().run(argument);
      if (!context.host.readFile) throw new YqError('file operations have been disabled');
      if (!name) throw new YqError('filename expression returned nil');
      try {
        return parse(context.host.readFile(name.text));
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        throw new YqError(`failed to load ${name.text}: open ${name.text}: ${error.message.toLowerCase()}`);
      }
    }),
  );

export const encodingFunctions: YqFunctions = {
  toyaml: toYaml,
  '@yaml': toYaml,
  tojson: defineEncoder(encodeJson, 2),
  '@json': defineEncoder(encodeJson, 0),
  fromyaml: fromYaml,
  '@yamld': fromYaml,
  fromjson: fromYaml,
  '@jsond': fromYaml,
  '@csv': defineRowEncoder(','),
  '@tsv': defineRowEncoder('\t'),
  '@base64': mapEachNode((node) => {
    const text = requireText(node, `cannot encode ${node.tag} as base64, can only operate on strings`);
    return createString(applyJqFormat('base64', text));
  }),
  '@base64d': mapEachNode(decodeBase64),
  '@uri': mapEachNode((node) => createString(applyJqFormat('uri', requireUriText(node)).replaceAll('%20', '+'))),
  '@urid': mapEachNode(({ text }) =>
    createString(new URLSearchParams(`=${text.replaceAll('&', '%26')}`).get('') ?? ''),
  ),
  // The quotes start at the first character that needs them.
  '@sh': mapEachNode((node) =>
    createString(
      requireUriText(node).replace(/'|[^\w@%+=:,./'-][^']*/g, (part) => (part === "'" ? "\\'" : `'${part}'`)),
    ),
  ),
  strenv: defineVariableReader(createString),
  env: defineVariableReader((value, name) => {
    if (value === '') throw new YqError(`value for env variable '${name}' not provided in env()`);
    return parseFirst(value);
  }),
  envsubst: (context, argument) =>
    context.nodes.map((node) => {
      const text = requireText(
        node,
        `cannot substitute with ${node.tag}, can only substitute strings. ${assignmentHint}`,
      );
      const options = argument?.type === 'literal' ? argument.value.text : '';
      return inPlaceOf(node, createString(substituteVariables(text, requireEnvironment(context), options)));
    }),
  load: defineLoader((text) => {
    const documents = parseYamlNodes(text);
    return documents.length > 1 ? createSequence(documents) : (documents[0] ?? createNull());
  }),
  loadstr: defineLoader(createString),
};

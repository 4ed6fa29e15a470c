// Reads and writes yq's nodes as YAML. The library treats every scalar as text, and nodes.ts decides its type.
import {
  Alias,
  Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  Pair,
  parseAllDocuments,
  Scalar,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import { parseYamlDocuments } from '#lib/yaml/yaml.ts';
import { YamlError } from '#lib/yaml/yamlCursor.ts';
import { checkDepth, YqError } from './errors.ts';
import { adopt, createMap, createScalar, createSequence, resolveTag, type YqNode, type YqStyle } from './nodes.ts';

const standardPrefix = 'tag:yaml.org,2002:';

const scalarTypes = new Map<YqStyle, Scalar.Type>([
  ['double', 'QUOTE_DOUBLE'],
  ['single', 'QUOTE_SINGLE'],
  ['literal', 'BLOCK_LITERAL'],
  ['folded', 'BLOCK_FOLDED'],
]);
const scalarStyles = new Map([...scalarTypes].map(([style, type]) => [type, style]));

/** Returns the Go YAML parser's error message and position, or undefined if it accepts the text. */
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

const joinComments = (...comments: (string | null | undefined)[]): string | undefined =>
  comments.filter(Boolean).join('\n') || undefined;

class YamlReader {
  private readonly anchors = new Map<string, YqNode>();

  constructor(private readonly text: string) {}

  private createNode(source: Node): YqNode {
    if (isAlias(source)) {
      const target = this.anchors.get(source.source);
      if (!target) throw new YqError(`yaml: unknown anchor '${source.source}' referenced`);
      return { ...createScalar('', source.source), kind: 'alias', target };
    }
    if (!isScalar(source))
      return { ...(isSeq(source) ? createSequence([]) : createMap([])), style: source.flow ? 'flow' : '' };

    const text = source.source ?? '';
    const style = (source.type && scalarStyles.get(source.type)) ?? '';
    return { ...createScalar(style === '' ? resolveTag(text) : '!!str', text), style };
  }

  /** The library gives a comment above or beside the start of a block to the block, and yq to a key or an item. */
  private moveLeadingComment(node: YqNode, key: unknown): void {
    const [first] = node.children;
    if (!first || !node.headComment || node.style === 'flow') return;
    const lines = node.headComment.split('\n');
    const keyEnd = isNode(key) ? key.range?.[1] : undefined;
    if (node.key && /^ *:[^\n]*#/.test(this.text.slice(keyEnd, (keyEnd ?? 0) + 200)))
      node.key.lineComment = lines.shift();

    const owner = first.key ?? first;
    owner.headComment = joinComments(...lines, owner.headComment);
    node.headComment = undefined;
  }

  read(source: unknown, depth = 0): YqNode {
    checkDepth(depth);
    if (!isNode(source)) return createScalar('!!null', '');
    const node = this.createNode(source);
    node.headComment = source.commentBefore?.replace(/\n+/g, '\n').trimEnd();
    node.lineComment = source.comment ?? undefined;
    if (source.tag) Object.assign(node, { tag: source.tag.replace(standardPrefix, '!!'), isTagged: true });
    if (!isAlias(source) && source.anchor) {
      node.anchor = source.anchor;
      this.anchors.set(source.anchor, node);
    }

    if (isSeq(source)) for (const item of source.items) adopt(node, this.read(item, depth + 1));
    if (isMap(source))
      for (const { key, value } of source.items) {
        const keyNode = this.read(key, depth + 1);
        this.moveLeadingComment(adopt(node, this.read(value, depth + 1), keyNode), key);
      }
    return node;
  }
}

/** Returns the root of each document. */
export function parseYamlNodes(input: string): YqNode[] {
  const text = input.replace(/^\ufeff/, '').replace(/\r(?!\n)/g, '\n');
  const header = /^(?:[ \t]*(?:#.*|---[ \t]*)?\r?(?:\n|$))*/.exec(text)?.[0] ?? '';
  // Blank lines replace the header, so that an error has its line number.
  const body = header.replace(/[^\n]/g, '') + text.slice(header.length);
  const documents: Document[] = parseAllDocuments(body, {
    schema: 'failsafe',
    resolveKnownTags: false,
    uniqueKeys: false,
    prettyErrors: false,
  });
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error?.code === 'RESOURCE_EXHAUSTION') checkDepth(Number.POSITIVE_INFINITY);
  if (error) throw new YqError(`yaml: ${findYamlError(text) ?? error.message}`);

  const reader = new YamlReader(body);
  const roots = documents.map(({ contents, commentBefore, comment }) => {
    const root = reader.read(contents);
    root.headComment = joinComments(commentBefore, root.headComment);
    root.lineComment = joinComments(root.lineComment, comment);
    return root;
  });
  if (header === '') return roots;

  const [first = createScalar('!!null', ''), ...others] = roots;
  first.header = header.endsWith('\n') ? header : `${header}\n`;
  return [first, ...others];
}

const isInFlow = ({ parent }: YqNode): boolean => parent !== undefined && (parent.style === 'flow' || isInFlow(parent));

function createScalarSource(node: YqNode): Scalar {
  const { tag, text } = node;
  const style = text.includes('\n') && isInFlow(node) ? 'double' : node.style;
  const scalar = new Scalar(tag === '!!null' ? null : text);
  const needsQuotes = tag === '!!str' && resolveTag(text) !== tag;
  scalar.source = text;
  scalar.type =
    scalarTypes.get(style) ?? (needsQuotes ? 'QUOTE_DOUBLE' : text.includes('\n') ? 'BLOCK_LITERAL' : 'PLAIN');
  return scalar;
}

function hasVisibleTag({ kind, tag, text, style, isTagged }: YqNode): boolean {
  if (isTagged || tag === '!!merge') return true;
  if (kind !== 'scalar') return tag !== `!!${kind}`;
  return tag !== '!!str' && !scalarTypes.has(style) && resolveTag(text) !== tag;
}

/** A comment beside a key follows its value, unless that is a block. */
function toPair(key: YqNode, value: YqNode): Pair {
  const isBlock = value.children.length > 0 && value.style !== 'flow';
  if (isBlock || !key.lineComment) return new Pair(toSource(key), toSource(value));
  return new Pair(toSource({ ...key, lineComment: undefined }), toSource({ ...value, lineComment: key.lineComment }));
}

function toSource(node: YqNode): Node {
  const { kind, children } = node;
  let source: Scalar | YAMLSeq | YAMLMap | Alias;
  if (kind === 'alias') source = new Alias(node.text);
  else if (kind === 'scalar') source = createScalarSource(node);
  else {
    const items = children.map((child) => (child.key ? toPair(child.key, child) : toSource(child)));
    const flow = node.style === 'flow' || children.length === 0;
    source = Object.assign(kind === 'seq' ? new YAMLSeq() : new YAMLMap(), { items, flow });
  }

  if (node.headComment) source.commentBefore = node.headComment;
  if (node.lineComment) source.comment = node.lineComment;
  if (isAlias(source)) return source;
  if (node.anchor) source.anchor = node.anchor;
  if (hasVisibleTag(node)) source.tag = node.tag.replace(/^!!/, standardPrefix);
  return source;
}

export interface YamlLayout {
  indent?: number;
  /** Starts the items of a sequence in the column of its key. */
  isCompact?: boolean;
}

/** With a final newline, and without the header. */
export function formatYamlNode(node: YqNode, { indent = 2, isCompact = false }: YamlLayout = {}): string {
  const document = new Document(undefined, { schema: 'failsafe', customTags: ['null'] });
  document.contents = toSource(node);
  return document.toString({
    // yq uses its library's default for 0, and the minimum for other values that are out of range.
    indent: indent === 0 ? 4 : indent < 2 || indent > 9 ? 2 : indent,
    indentSeq: !isCompact,
    lineWidth: 0,
    singleQuote: true,
    flowCollectionPadding: false,
    doubleQuotedMinMultiLineLength: Number.POSITIVE_INFINITY,
    verifyAliasOrder: false,
  });
}

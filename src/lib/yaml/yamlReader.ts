// Parses YAML tokens into JSON values, with go-yaml's parser error messages.
import { goFloat, goSyntax } from '../go/goFormat.ts';
import { isObject, type Json } from '../json.ts';
import { maxNestingDepth, nestingLimitMessage } from '../limits.ts';
import { YamlError, type YamlMark } from './yamlCursor.ts';
import { resolvePlain } from './yamlScalars.ts';
import { YamlScanner, type YamlToken, type YamlTokenKind } from './yamlScanner.ts';

/** A decoding error. go-yaml reports these only after the whole document has parsed without syntax errors. */
class ValueError extends Error {}

const standardTags = /^(?:!!|!<tag:yaml\.org,2002:)(\w+)>?$/;

function scalarValue({ text, isPlain }: YamlToken, tag: string | undefined, resolve: typeof resolvePlain): Json {
  if (tag === undefined) return isPlain ? resolve(text) : text;
  const name = standardTags.exec(tag)?.[1];
  if (name === 'binary') return Buffer.from(text, 'base64').toString();
  return name && ['int', 'float', 'bool', 'null'].includes(name) ? resolvePlain(text) : text;
}

/** Formats a decoded value as Go does in errors, such as the one for an unrendered `{{ .x }}`. */
const formatGoValue = (value: Json): string => goSyntax(value, 'map[interface {}]interface {}');

/** Converts a YAML key of any scalar type to a string, as JSON requires. */
function keyText(value: Json, member: Json): string {
  if (value === null)
    throw new ValueError(
      `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${member === null ? '<nil>' : formatGoValue(member)}`,
    );
  if (value !== null && typeof value === 'object')
    throw new ValueError(`yaml: invalid map key: ${formatGoValue(value)}`);
  return typeof value === 'number' && !Number.isInteger(value) ? goFloat(value) : String(value);
}

interface MappingKey {
  value: Json;
  isMerge: boolean;
  /** Counted from 0. */
  line: number;
}

/** Builds a mapping. The `<<` key merges in the fields of other mappings. */
class Mapping {
  readonly keys: MappingKey[] = [];
  hasRepeatedKey = false;
  private readonly own: Record<string, Json> = {};
  private readonly lent: Record<string, Json> = Object.create(null);

  constructor(private readonly keepsFirstKey: boolean) {}

  add(key: MappingKey, value: Json): void {
    if (!key.isMerge) {
      const name = keyText(key.value, value);
      const isRepeated = Object.hasOwn(this.own, name);
      this.keys.push(key);
      this.hasRepeatedKey ||= isRepeated;
      if (!this.keepsFirstKey || !isRepeated) this.own[name] = value;
      return;
    }
    const sources = Array.isArray(value) ? value : [value];
    if (!sources.every(isObject)) throw new ValueError('yaml: map merge requires map or sequence of maps as the value');
    for (const source of sources) for (const field in source) this.lent[field] ??= source[field];
  }

  get value(): Json {
    return { ...this.lent, ...this.own };
  }
}

/**
 * Returns the maximum share of a document's nodes that may come from aliases: nearly all in a small document, a tenth
 * in one with millions of nodes.
 */
function allowedAliasRatio(nodes: number): number {
  const few = 400_000;
  const many = 4_000_000;
  return 0.99 - 0.89 * Math.min(1, Math.max(0, (nodes - few) / (many - few)));
}

export class YamlParser {
  /** All keys of each parsed mapping that repeats one. */
  readonly repeatingMappings = new Map<unknown, readonly MappingKey[]>();
  private readonly scanner: YamlScanner;
  /** Anchored values, each with the number of its nodes. */
  private readonly anchors = new Map<string, { value: Json; nodes: number }>();
  /** The anchors of values that are still being parsed. */
  private readonly open = new Set<string>();
  /** The total node count with aliases expanded. `repeated` counts the nodes that come from aliases. */
  private nodes = 0;
  private repeated = 0;
  private depth = 0;
  private wrong: ValueError | undefined;

  constructor(
    text: string,
    private readonly resolve: typeof resolvePlain = resolvePlain,
    /** Of a repeated key, the first value is kept instead of the last. */
    private readonly keepsFirstKey = false,
  ) {
    this.scanner = new YamlScanner(text);
  }

  /** Parses the first document, or returns null if there is none. */
  document(): Json {
    const value = this.whole();
    if (this.wrong) throw this.wrong;
    return value;
  }

  private whole(): Json {
    let isExplicit = false;
    while (this.is('directive')) {
      this.scanner.next();
      isExplicit = true;
    }

    if (this.is('streamEnd') && !isExplicit) return null;
    const isBegun = this.takes('documentStart');
    if (isExplicit && !isBegun) this.fail('did not find expected <document start>');

    const value =
      isBegun && this.is('documentStart', 'documentEnd', 'streamEnd', 'directive') ? null : this.node(true, false);
    // Ignore the rest of the input, provided that its first token is valid.
    this.scanner.peek();
    return value;
  }

  private is(kind: YamlTokenKind, or?: YamlTokenKind, orEven?: YamlTokenKind, orElse?: YamlTokenKind): boolean {
    const found = this.scanner.peek().kind;
    return found === kind || found === or || found === orEven || found === orElse;
  }

  private takes(kind: YamlTokenKind): boolean {
    if (!this.is(kind)) return false;
    this.scanner.next();
    return true;
  }

  private fail(problem: string, context?: YamlMark): never {
    throw new YamlError(problem, this.scanner.peek().mark, context, false);
  }

  private node(inBlock: boolean, mayBeIndentless: boolean): Json {
    const start = this.scanner.peek().mark;
    if (this.is('alias')) return this.alias();

    let anchor: string | undefined;
    let tag: string | undefined;
    while (this.is('anchor', 'tag')) {
      const token = this.scanner.next();
      if (token.kind === 'anchor') anchor = token.text;
      else tag = token.text;
    }

    const before = this.nodes;
    this.nodes++;
    if (anchor !== undefined) this.open.add(anchor);
    if (this.depth++ > maxNestingDepth) throw new Error(`yaml: the document ${nestingLimitMessage}`);

    const value = this.content(inBlock, mayBeIndentless, tag, anchor !== undefined || tag !== undefined, start);
    this.depth--;
    if (typeof value === 'number' && !Number.isFinite(value))
      this.wrong ??= new ValueError(`json: unsupported value: ${goFloat(value)}`);
    if (anchor !== undefined) {
      this.anchors.set(anchor, { value, nodes: this.nodes - before });
      this.open.delete(anchor);
    }

    return value;
  }

  private alias(): Json {
    const { text } = this.scanner.next();
    if (this.open.has(text)) throw new Error(`yaml: anchor '${text}' value contains itself`);

    const anchored = this.anchors.get(text);
    if (!anchored) throw new Error(`yaml: unknown anchor '${text}' referenced`);

    this.nodes += 1 + anchored.nodes;
    this.repeated += anchored.nodes;

    const isExcessive =
      this.repeated > 100 && this.nodes > 1000 && this.repeated / this.nodes > allowedAliasRatio(this.nodes);
    if (isExcessive) this.wrong ??= new ValueError('yaml: document contains excessive aliasing');
    return anchored.value;
  }

  private add(mapping: Mapping, key: MappingKey, value: Json): void {
    try {
      mapping.add(key, value);
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;
      this.wrong ??= error;
    }
  }

  private finish({ value, keys, hasRepeatedKey }: Mapping): Json {
    if (hasRepeatedKey) this.repeatingMappings.set(value, keys);
    return value;
  }

  private content(
    inBlock: boolean,
    mayBeIndentless: boolean,
    tag: string | undefined,
    mayBeEmpty: boolean,
    start: YamlMark,
  ): Json {
    const token = this.scanner.peek();
    if (mayBeIndentless && token.kind === 'entry') return this.indentless();
    if (token.kind === 'scalar') return scalarValue(this.scanner.next(), tag, this.resolve);
    if (token.kind === '[') return this.flowSequence();
    if (token.kind === '{') return this.flowMapping();
    if (inBlock && token.kind === 'blockSequence') return this.blockSequence();
    if (inBlock && token.kind === 'blockMapping') return this.blockMapping();
    if (mayBeEmpty) return tag === '!!str' ? '' : null;

    return this.fail('did not find expected node content', start);
  }

  private blockSequence(): Json {
    const { mark } = this.scanner.next();
    const items: Json[] = [];
    while (this.takes('entry')) items.push(this.is('entry', 'blockEnd') ? null : this.node(true, false));
    if (!this.takes('blockEnd')) this.fail("did not find expected '-' indicator", mark);
    return items;
  }

  /** Parses a sequence whose entries are in the same column as its parent key. */
  private indentless(): Json {
    const items: Json[] = [];
    while (this.takes('entry'))
      items.push(this.is('entry', 'key', 'value', 'blockEnd') ? null : this.node(true, false));
    return items;
  }

  private key(read: () => Json): MappingKey {
    const { isPlain, text, kind, mark } = this.scanner.peek();
    return { isMerge: kind === 'scalar' && isPlain && text === '<<', value: read(), line: mark.line };
  }

  private blockMapping(): Json {
    const { mark } = this.scanner.next();
    const mapping = new Mapping(this.keepsFirstKey);
    const part = (): Json => (this.is('key', 'value', 'blockEnd') ? null : this.node(true, true));
    while (!this.takes('blockEnd')) {
      if (!this.is('key', 'value')) this.fail('did not find expected key', mark);
      const key = this.takes('key') ? this.key(part) : { value: null, isMerge: false, line: mark.line };
      this.add(mapping, key, this.takes('value') ? part() : null);
    }
    return this.finish(mapping);
  }

  private flowSequence(): Json {
    const { mark } = this.scanner.next();
    const items: Json[] = [];
    for (let isFirst = true; !this.takes(']'); isFirst = false) {
      if (!isFirst && !this.takes(',')) this.fail("did not find expected ',' or ']'", mark);
      if (this.is(']')) continue;
      items.push(this.is('key') ? this.pair() : this.node(false, false));
    }
    return items;
  }

  /** Parses a single-entry mapping in a flow sequence, such as `[a: b]`. */
  private pair(): Json {
    this.scanner.next();
    const mapping = new Mapping(this.keepsFirstKey);
    const key = this.key(() => (this.is('value', ',', ']') ? null : this.node(false, false)));
    this.add(mapping, key, this.takes('value') && !this.is(',', ']') ? this.node(false, false) : null);
    return this.finish(mapping);
  }

  private flowMapping(): Json {
    const { mark } = this.scanner.next();
    const mapping = new Mapping(this.keepsFirstKey);
    for (let isFirst = true; !this.takes('}'); isFirst = false) {
      if (!isFirst && !this.takes(',')) this.fail("did not find expected ',' or '}'", mark);
      if (this.is('}')) continue;
      const isKey = this.takes('key');
      const key = this.key(() => (isKey && this.is('value', ',', '}') ? null : this.node(false, false)));
      this.add(mapping, key, isKey && this.takes('value') && !this.is(',', '}') ? this.node(false, false) : null);
    }
    return this.finish(mapping);
  }
}

// Python's json module. It has its own parser, which keeps the order of keys and tells ints from floats.
import { str } from '../format.ts';
import { callSpecial } from '../objects.ts';
import { comparePyValues } from '../operators.ts';
import {
  createModule,
  getExceptionClass,
  isTruthy,
  itemsOf,
  PyDict,
  PyFunction,
  type PyKeywords,
  type PyModule,
  PyTuple,
  type PyValue,
  raise,
  textOf,
  typeName,
} from '../values.ts';

const errorName = 'json.decoder.JSONDecodeError';
const constants: Readonly<Record<string, PyValue>> = { true: true, false: false, null: null };

class JsonParser {
  private at = 0;

  constructor(private readonly text: string) {}

  document(): PyValue {
    const value = this.value();
    this.take(/\s*/y);
    return this.at < this.text.length ? this.fail('Extra data') : value;
  }

  private fail(problem: string): never {
    const lines = this.text.slice(0, this.at).split('\n');
    const place = `line ${lines.length} column ${(lines.at(-1)?.length ?? 0) + 1} (char ${this.at})`;
    return raise(errorName, `${problem}: ${place}`, { msg: problem, lineno: BigInt(lines.length) });
  }

  /** Skips whitespace, and then consumes a match of the sticky pattern. */
  private take(pattern: RegExp): string | undefined {
    while (/[ \t\r\n]/.test(this.text.charAt(this.at))) this.at++;
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    this.at += found?.length ?? 0;
    return found;
  }

  private string(): string | undefined {
    const literal = this.take(/"[^"\\\x00-\x1f]*(?:\\(?:["\\/bfnrt]|u[\da-fA-F]{4})[^"\\\x00-\x1f]*)*"/y);
    if (literal !== undefined) return JSON.parse(literal);
    return this.text[this.at] === '"' ? this.fail('Unterminated string starting at') : undefined;
  }

  private items(end: RegExp, readItem: () => void): void {
    if (this.take(end)) return;
    do readItem();
    while (this.take(/,/y));
    if (!this.take(end)) this.fail("Expecting ',' delimiter");
  }

  private value(): PyValue {
    if (this.take(/\[/y)) {
      const list: PyValue[] = [];
      this.items(/\]/y, () => list.push(this.value()));
      return list;
    }
    if (this.take(/\{/y)) {
      const dict = new PyDict();
      this.items(/\}/y, () => {
        const key = this.string() ?? this.fail('Expecting property name enclosed in double quotes');
        if (!this.take(/:/y)) this.fail("Expecting ':' delimiter");
        dict.set(key, this.value());
      });
      return dict;
    }
    const word = this.take(/true|false|null/y);
    if (word) return constants[word] ?? null;
    const number = this.take(/-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/y);
    if (number) return /^-?\d+$/.test(number) ? BigInt(number) : Number(number);
    return this.string() ?? this.fail('Expecting value');
  }
}

export const parseJson = (text: string): PyValue => new JsonParser(text).document();

/** Implements `json.dumps` with its keyword arguments. `default` is supported if it is `str`. */
export function formatJson(root: PyValue, options: PyKeywords = new Map()): string {
  const given = options.get('indent') ?? null;
  const indent = typeof given === 'bigint' ? ' '.repeat(Number(given)) : given;
  const [comma, colon] = itemsOf(options.get('separators') ?? [indent === null ? ', ' : ',', ': ']).map(textOf);
  const quote = (text: string): string =>
    options.get('ensure_ascii') === false
      ? JSON.stringify(text)
      : JSON.stringify(text).replace(
          /[\x80-\uffff]/g,
          (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
        );
  const enclose = (brackets: string, parts: readonly string[], depth: number): string => {
    const newline = (level: number): string =>
      indent === null || parts.length === 0 ? '' : `\n${str(indent).repeat(level)}`;
    return `${brackets[0]}${newline(depth + 1)}${parts.join(comma + newline(depth + 1))}${newline(depth)}${brackets[1]}`;
  };
  const format = (value: PyValue, depth: number): string => {
    if (value === null || typeof value === 'boolean') return String(value);
    if (typeof value !== 'object') return typeof value === 'string' ? quote(value) : str(value);
    if (Array.isArray(value) || value instanceof PyTuple)
      return enclose(
        '[]',
        itemsOf(value).map((item) => format(item, depth + 1)),
        depth,
      );
    if (!(value instanceof PyDict))
      return options.has('default')
        ? quote(str(value))
        : raise('TypeError', `Object of type ${typeName(value)} is not JSON serializable`);
    const entries = isTruthy(options.get('sort_keys'))
      ? [...value].sort(([a], [b]) => comparePyValues(a, b))
      : [...value];
    const keyText = (key: PyValue): string => quote(typeof key === 'string' ? key : format(key, 0));
    return enclose(
      '{}',
      entries.map(([key, item]) => `${keyText(key)}${colon}${format(item, depth + 1)}`),
      depth,
    );
  };
  return format(root, 0);
}

export function createJsonModule(): PyModule {
  const JSONDecodeError = getExceptionClass(errorName);
  return createModule('json', {
    JSONDecodeError,
    decoder: createModule('json.decoder', { JSONDecodeError }),
    loads: ([text]) => parseJson(textOf(text)),
    dumps: ([value = null], named) => formatJson(value, named),
    load: new PyFunction('load', function* ([file = null]) {
      const text = yield* callSpecial(file, 'read');
      return parseJson(textOf(text ?? raise('AttributeError', `'${typeName(file)}' object has no attribute 'read'`)));
    }),
    dump: new PyFunction('dump', function* ([value = null, file = null], named) {
      yield* callSpecial(file, 'write', [formatJson(value, named)]);
      return null;
    }),
  });
}

/** `python3 -m json.tool [--sort-keys] [--no-ensure-ascii] [--compact] [--indent N] [FILE]` */
export const jsonToolSource = `
import json, sys
args = sys.argv[1:]
indent = int(args.pop(args.index('--indent') + 1)) if '--indent' in args else 4
layout = {'separators': (',', ':')} if '--compact' in args else {'indent': indent}
files = [arg for arg in args if not arg.startswith('-')]
try:
    value = json.load(open(files[0]) if files else sys.stdin)
except ValueError as error:
    sys.exit(str(error))
print(json.dumps(value, sort_keys='--sort-keys' in args, ensure_ascii='--no-ensure-ascii' not in args, **layout))
`;

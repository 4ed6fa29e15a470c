// Converts Python values to text: repr, str, format specs, `str.format` and the % operator.
import { byteLength, toBytes } from '../bytes.ts';
import {
  checkLength,
  getExceptionClass,
  isNumeric,
  itemsOf,
  type PyArguments,
  PyBytes,
  PyClass,
  PyDict,
  PyFunction,
  PyInstance,
  PyIterator,
  type PyKeywords,
  PyModule,
  PySet,
  PyTuple,
  type PyValue,
  raise,
  toNumber,
  typeName,
} from './values.ts';

const address = '0x7f3a5c1d2e50';
const padExponent = (text: string): string => text.replace(/e([-+])(\d)$/, 'e$10$2');

function formatFloat(value: number): string {
  if (!Number.isFinite(value)) return String(value).replace('Infinity', 'inf').toLowerCase();
  const size = Math.abs(value);
  if (size >= 1e16 || (size < 1e-4 && size > 0)) return padExponent(value.toExponential());
  return Number.isInteger(value) ? `${value}.0` : String(value);
}

/** Like `toFixed`, but an exact tie is rounded to the even digit. */
export function formatFixed(value: number, digits: number): string {
  const places = Math.min(digits, 60);
  const [, head, last = '1'] = /^(.*(\d)\.?)50{30}$/.exec(value.toFixed(places + 31)) ?? [];
  return head && Number(last) % 2 === 0 ? head.replace(/\.$/, '') : value.toFixed(places);
}

const escapes: Readonly<Record<string, string>> = { '\\': '\\\\', '\n': '\\n', '\t': '\\t', '\r': '\\r' };

function quoteString(text: string, unprintable = /[\\\x00-\x1f\x7f-\xa0]/g): string {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  const escaped = text.replace(
    unprintable,
    (char) => escapes[char] ?? `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
  return quote + escaped.replaceAll(quote, `\\${quote}`) + quote;
}

const joinItems = (items: readonly PyValue[]): string => items.map(repr).join(', ');
const isException = (value: PyInstance): boolean => value.type.isA(getExceptionClass('BaseException'));

export function repr(value: PyValue): string {
  if (typeof value === 'string') return quoteString(value);
  if (value instanceof PyBytes)
    return `b${quoteString(Buffer.from(toBytes(value.text)).toString('latin1'), /[^ -[\]-~]/g)}`;
  if (Array.isArray(value)) return `[${joinItems(value)}]`;
  if (value instanceof PyTuple) return `(${joinItems(value.items)}${value.items.length === 1 ? ',' : ''})`;
  if (value instanceof PySet) return value.members.size === 0 ? 'set()' : `{${joinItems(itemsOf(value))}}`;
  if (value instanceof PyDict) {
    const text = `{${[...value].map(([key, each]) => `${repr(key)}: ${repr(each)}`).join(', ')}}`;
    return value.className === 'dict' ? text : `${value.className}(${text})`;
  }

  if (value instanceof PyInstance && isException(value))
    return `${typeName(value)}(${joinItems(itemsOf(value.fields.get('args') ?? []))})`;
  return str(value);
}

function formatInstance(value: PyInstance): string {
  if (!isException(value)) return value.text ?? `<__main__.${value.type.name} object at ${address}>`;
  const args = itemsOf(value.fields.get('args') ?? []);
  const [first = ''] = args;
  if (args.length > 1) return repr(new PyTuple(args));
  return value.type.name === 'KeyError' ? repr(first) : str(first);
}

export function str(value: PyValue): string {
  if (value === null) return 'None';
  if (typeof value === 'string') return value;
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'number') return formatFloat(value);
  if (typeof value === 'bigint') return String(value);
  if (value instanceof PyInstance) return formatInstance(value);
  if (value instanceof PyFunction) return `<function ${value.name} at ${address}>`;
  if (value instanceof PyIterator) return `<generator object at ${address}>`;
  if (value instanceof PyClass) return `<class '${value.name}'>`;
  if (value instanceof PyModule) return `<module '${value.name}'>`;

  return repr(value);
}

export const lengthOfText = (value: string | PyBytes): number =>
  typeof value !== 'string' ? byteLength(value.text) : /[\ud800-\udfff]/.test(value) ? [...value].length : value.length;

function formatMagnitude(value: bigint | number | boolean, type: string, precision: number | undefined): string {
  const size = Math.abs(Number(value));
  const radix = { d: 10, x: 16, X: 16, o: 8, b: 2 }[type];
  if (radix) {
    if (typeof value === 'number') raise('ValueError', `Unknown format code '${type}' for object of type 'float'`);
    const digits = BigInt(value).toString(radix).replace('-', '');
    return type === 'X' ? digits.toUpperCase() : digits;
  }

  if (type === 'f') return formatFixed(size, precision ?? 6);
  if (type === '%') return `${formatFixed(size * 100, precision ?? 6)}%`;
  if (type === 'e') return padExponent(size.toExponential(Math.min(precision ?? 6, 60)));
  if (type === 'g' || precision !== undefined) return String(Number(size.toPrecision(Math.min(precision || 6, 60))));

  return str(typeof value === 'boolean' ? BigInt(value) : value).replace('-', '');
}

/** Formats a value with a format spec such as `>10`, `.2f`, `05d` or `,`. */
export function applyFormatSpec(value: PyValue, spec: string): string {
  if (spec === '') return str(value);
  const match = /^(?:(.)?([<>^]))?([-+ ])?(0)?(\d+)?([,_])?(?:\.(\d+))?([bdefgosxX%])?$/u.exec(spec);
  if (!match) return raise('ValueError', `Invalid format specifier '${spec}' for object of type '${typeName(value)}'`);

  const [, fill = ' ', align, sign = '-', zero, width = '0', separator, digits, type = ''] = match;
  const precision = digits === undefined ? undefined : Number(digits);
  let prefix = '';
  let text = '';
  if (isNumeric(value)) {
    prefix = Number(value) < 0 ? '-' : sign.replace('-', '');
    text = formatMagnitude(value, type, precision);
    if (separator) text = text.replace(/^\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, separator));
  } else if (typeof value !== 'string')
    raise('TypeError', `unsupported format string passed to ${typeName(value)}.__format__`);
  else if (type !== '' && type !== 's') raise('ValueError', `Unknown format code '${type}' for object of type 'str'`);
  else text = value.slice(0, precision);

  const padding = checkLength(Math.max(0, Number(width) - lengthOfText(prefix + text)));
  if (zero && !align) return prefix + '0'.repeat(padding) + text;

  const side = align ?? (typeof value === 'string' ? '<' : '>');
  const left = side === '^' ? Math.floor(padding / 2) : side === '>' ? padding : 0;
  return fill.repeat(left) + prefix + text + fill.repeat(padding - left);
}

export const applyConversion = (value: PyValue, conversion: string | undefined): PyValue =>
  conversion === undefined ? value : conversion === 's' ? str(value) : repr(value);

/** Implements `"{} is {name}".format(x, name=y)`. */
export function formatTemplate(template: string, args: PyArguments, named: PyKeywords): string {
  let next = 0;
  const field = /\{\{|\}\}|\{(\w*)(?:!([rsa]))?(?::([^}]*))?\}/g;
  return template.replace(field, (whole, name?: string, conversion?: string, spec = '') => {
    if (name === undefined) return whole.charAt(0);
    const index = name === '' ? next++ : /^\d+$/.test(name) ? Number(name) : undefined;
    const value = index === undefined ? named.get(name) : args[index];
    if (value !== undefined) return applyFormatSpec(applyConversion(value, conversion), spec);
    return index === undefined
      ? raise('KeyError', name)
      : raise('IndexError', `Replacement index ${index} out of range for positional args tuple`);
  });
}

/** Implements `"%s: %d" % (a, b)`. */
export function formatPercent(template: string, value: PyValue): string {
  const values = value instanceof PyTuple ? [...value.items] : [value];
  const field = /%(?:\((\w+)\))?([-+0]*)(\d*(?:\.\d+)?)([sdifegroxX%])/g;
  const text = template.replace(field, (_, key: string | undefined, flags: string, size: string, type: string) => {
    if (type === '%') return '%';
    const next = key !== undefined && value instanceof PyDict ? value.get(key) : values.shift();
    if (next === undefined)
      return key ? raise('KeyError', key) : raise('TypeError', 'not enough arguments for format string');

    const align = flags.includes('-') ? '<' : flags.includes('0') ? '' : '>';
    if ('sr'.includes(type)) return applyFormatSpec(applyConversion(next, type), (align || '>') + size);

    const isInteger = 'dioxX'.includes(type);
    const number = isInteger && typeof next !== 'bigint' ? BigInt(Math.trunc(toNumber(next))) : next;
    return applyFormatSpec(number, align + flags.replace('-', '') + size + type.replace('i', 'd'));
  });
  const isComplete = values.length === 0 || value instanceof PyDict;
  return isComplete ? text : raise('TypeError', 'not all arguments converted during string formatting');
}

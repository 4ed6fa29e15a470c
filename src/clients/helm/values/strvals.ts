// Parses the arguments of --set and related flags, such as `image.tag=1.2,ports[0].name=web,hosts={a,b}`. Mirrors
// Helm's pkg/strvals.
import { goQuote } from '#lib/go/goFormat.ts';
import { readJson } from '#lib/go/goJson.ts';
import { goTypeOf } from '#lib/go/goValues.ts';
import { isObject, type Json } from '#lib/json.ts';
import type { HelmValues } from './documents.ts';

const maxIndex = 65_536;
const maxNestingLevel = 30;

/**
 * How the text after `=` is parsed. A literal value extends to the end of the input. Other values end at a comma, may
 * be lists, and use `\` as an escape.
 */
export interface SetValueMode {
  read(text: string): Json;
  isLiteral?: boolean;
  isJson?: boolean;
}

/** Infers the type of a value: boolean, null, int64 or string. */
function inferValue(text: string): Json {
  const word = text.toLowerCase();
  if (word === 'true' || word === 'false') return word === 'true';
  if (word === 'null') return null;
  if (!/^(0|[+-]?[1-9]\d*|[+-]0\d*)$/.test(text)) return text;
  const number = BigInt(text.replace('+', ''));
  return BigInt.asIntN(64, number) === number ? number : text;
}

export const setValueModes = {
  typed: { read: inferValue },
  text: { read: (text: string) => text },
  literal: { read: (text: string) => text, isLiteral: true },
  json: { read: (text: string) => text, isJson: true },
} satisfies Record<string, SetValueMode>;

class SetFlagParser {
  private readonly chars: readonly string[];
  private at = 0;

  constructor(
    text: string,
    private readonly mode: SetValueMode,
  ) {
    this.chars = [...text];
  }

  into(values: HelmValues): void {
    while (!this.name(values, 0));
  }

  /** Reads up to and consumes the first of the `stops` characters. `stop` is undefined at the end of the input. */
  private until(stops: string): { text: string; stop: string | undefined } {
    let text = '';
    while (this.at < this.chars.length) {
      const char = this.chars[this.at++] as string;
      if (stops.includes(char)) return { text, stop: char };
      if (char === '\\' && !this.mode.isLiteral) {
        if (this.at === this.chars.length) break;
        text += this.chars[this.at++];
      } else text += char;
    }
    return { text, stop: undefined };
  }

  /** Parses one key and its value into the map. Returns true at the end of the input. */
  private name(values: HelmValues, depth: number): boolean {
    const { text: key, stop } = this.until(this.mode.isLiteral ? '=[.' : '=[,.');
    const put = (value: Json): void => {
      if (key !== '') values[key] = value;
    };
    if (stop === undefined) {
      if (key === '') return true;
      throw new Error(`key ${goQuote(key)} has no value`);
    }

    if (stop === ',') throw new Error(`key ${goQuote(key)} has no value (cannot end with ,)`);
    if (stop === '=') {
      const { value, isLast } = this.value();
      put(value);
      return isLast;
    }

    if (stop === '[') {
      const index = this.index();
      if (index === undefined) return true;
      const list = [...this.known(values, key, Array.isArray, '[]interface {}', [])];
      const isLast = this.item(list, index, depth);
      put(list);
      return isLast;
    }

    if (depth + 1 > maxNestingLevel)
      throw new Error(`value name nested level is greater than maximum supported nested level of ${maxNestingLevel}`);
    const inner = this.known(values, key, isObject, 'map[string]interface {}', {});
    const isLast = this.name(inner, depth + 1);
    const isEmpty = Object.keys(inner).length === 0;
    if (isEmpty && !isLast) throw new Error(`key map ${goQuote(key)} has no value`);

    if (!isEmpty) put(inner);
    return isLast;
  }

  private known<T>(values: HelmValues, key: string, isKind: (value: Json) => boolean, type: string, empty: T): T {
    if (!Object.hasOwn(values, key)) return empty;
    if (isKind(values[key])) return values[key];
    const found = values[key] === null ? 'nil' : goTypeOf(values[key]);
    throw new Error(`unable to parse key: interface conversion: interface {} is ${found}, not ${type}`);
  }

  /** Parses a list index. Returns undefined if the input ends before the closing bracket, which Helm ignores. */
  private index(): number | undefined {
    const { text, stop } = this.until(']');
    if (stop === undefined) return undefined;
    if (!/^[+-]?\d+$/.test(text))
      throw new Error(`error parsing index: strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`);
    return Number(text);
  }

  private item(list: Json[], index: number | undefined, depth: number): boolean {
    if (index === undefined) return true;
    if (index < 0) throw new Error(`negative ${index} index not allowed`);

    const { text, stop } = this.until('[.=');
    if (text !== '') throw new Error(`unexpected data at end of array index: ${goQuote(text)}`);
    if (stop === undefined) return true;

    const put = (value: Json): void => {
      if (index > maxIndex) throw new Error(`index of ${index} is greater than maximum supported index of ${maxIndex}`);
      while (list.length < index) list.push(null);
      list[index] = value;
    };
    if (stop === '=') {
      put(this.value().value);
      return false;
    }

    if (stop === '[') {
      const inner: Json[] = Array.isArray(list[index]) ? [...list[index]] : [];
      const isLast = this.item(inner, this.index(), depth);
      put(inner);
      return isLast;
    }

    const inner = isObject(list[index]) ? list[index] : {};
    if (this.name(inner, depth)) return true;

    put(inner);
    return false;
  }

  private value(): { value: Json; isLast: boolean } {
    const isLast = this.at >= this.chars.length;
    if (this.mode.isJson) return { value: this.json(), isLast: false };
    if (this.mode.isLiteral) {
      const rest = this.chars.slice(this.at).join('');
      this.at = this.chars.length;
      return { value: rest, isLast: false };
    }
    if (isLast) return { value: '', isLast };
    if (this.chars[this.at] !== '{') return { value: this.mode.read(this.until(',').text), isLast: false };
    this.at++;
    return { value: this.list(), isLast: false };
  }

  private list(): Json[] {
    const items: Json[] = [];
    for (;;) {
      const { text, stop } = this.until(',}');
      if (stop === undefined) throw new Error("list must terminate with '}'");
      items.push(this.mode.read(text));
      if (stop === ',') continue;
      if (this.chars[this.at] === ',') this.at++;
      return items;
    }
  }

  /** Parses a JSON value. Only whitespace may separate it from the following comma. */
  private json(): Json {
    if (this.isNothingLeft()) return null;
    const rest = this.chars.slice(this.at).join('');
    const read = readJson(rest, 0);
    if ('error' in read) throw new Error(read.error);

    const text = rest.slice(0, read.end);
    this.at += [...text].length;
    this.isNothingLeft();
    return JSON.parse(text);
  }

  private isNothingLeft(): boolean {
    while (/\s/.test(this.chars[this.at] ?? '')) this.at++;
    if (this.at < this.chars.length && this.chars[this.at] !== ',') return false;
    this.at++;
    return true;
  }
}

/** Applies the assignments in `text` to `values`. Throws errors with Helm's messages. */
export const setValues = (values: HelmValues, text: string, mode: SetValueMode): void =>
  new SetFlagParser(text, mode).into(values);

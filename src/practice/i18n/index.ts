// Localized explanatory messages. Each language has one YAML file, and one more for each tutorial.
import type { Json } from '#lib/json.ts';
import { escapeRegExp } from '#lib/strings.ts';
import { parseYamlStrictly } from '#lib/yaml/yaml.ts';

/** Values for a message's placeholders, such as `{node}`. */
export type MessageParams = Readonly<Record<string, string | number>>;

/** Messages by dotted key, such as `parts.why.bind`. */
export type MessageCatalog = Readonly<Record<string, string>>;

/** The fallback language for missing translations. */
export const defaultLanguage = 'en';

function* flattenMessages(value: Json, name: string): Generator<[string, string]> {
  if (typeof value === 'string') yield [name, value.normalize('NFC').trim()];
  else
    for (const [part, inner] of Object.entries(value ?? {}))
      yield* flattenMessages(inner, name === '' ? part : `${name}.${part}`);
}

/** Parses a language file into messages, whose keys start with `prefix`. */
export const parseMessageCatalog = (text: string, prefix = ''): MessageCatalog =>
  Object.fromEntries(flattenMessages(parseYamlStrictly(text), prefix));

/**
 * Returns the user's language. As in POSIX, the first non-empty variable among LC_ALL, LC_MESSAGES and LANG applies.
 */
export function detectLanguage(environment: Readonly<Record<string, string | undefined>>): string {
  const { LC_ALL, LC_MESSAGES, LANG } = environment;
  return /^[a-z]+/i.exec(LC_ALL || LC_MESSAGES || LANG || '')?.[0].toLowerCase() ?? defaultLanguage;
}

/** Returns the values of the placeholders if the text is an instance of the message. */
function matchMessage(message: string, text: string): Record<string, string> | undefined {
  const pattern = escapeRegExp(message).replace(/\\\{(\w+)\\\}/g, '(?<$1>.*?)');
  const match = new RegExp(`^${pattern}$`, 's').exec(text);
  return match ? { ...match.groups } : undefined;
}

export class Translations {
  /** Created on first use, because loading the plural rules delays the first screen. */
  private plurals: Intl.PluralRules | undefined;

  constructor(
    readonly language: string,
    private readonly sentences: MessageCatalog,
    private readonly others: MessageCatalog = {},
    /** The values of the placeholders that any message can have, such as the names of keys. */
    private readonly common: MessageParams = {},
  ) {}

  has(name: string): boolean {
    return name in this.sentences || name in this.others;
  }

  /**
   * Formats a message with its placeholders filled in. The `count` parameter selects between plural forms such as `one`
   * and `other`.
   */
  format(name: string, params: MessageParams = {}): string {
    const sentence = this.find(name, Number(params.count ?? 0));
    if (sentence === undefined) throw new Error(`unknown message key ${name}`);
    return sentence.replace(/\{(\w+)\}/g, (place, key) => String(params[key] ?? this.common[key] ?? place));
  }

  /** Finds the message under `sentences` of which an English text is an instance. Undefined if the language is English. */
  recognize(text: string): { name: string; params: Readonly<Record<string, string>> } | undefined {
    for (const [name, message] of Object.entries(this.others)) {
      const params = name.startsWith('sentences.') ? matchMessage(message, text) : undefined;
      if (params) return { name, params };
    }
    return undefined;
  }

  private find(name: string, count: number): string | undefined {
    if (this.sentences[name] !== undefined) return this.sentences[name];
    this.plurals ??= new Intl.PluralRules(this.language);
    const names = [name, `${name}.${this.plurals.select(count)}`, `${name}.other`];
    for (const sentences of [this.sentences, this.others])
      for (const each of names) if (sentences[each] !== undefined) return sentences[each];
    return undefined;
  }
}

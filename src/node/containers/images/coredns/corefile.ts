// Parses a Corefile into server blocks with each plugin's tokens, expanding imported snippets and files.
import { createHash } from 'node:crypto';
import { findErrorMessage } from '#lib/errors.ts';
import { compileGlob } from '#linux/shell/index.ts';
import type { ContainerStartContext } from '../../program.ts';
import { isPlugin } from './plugins/index.ts';
import { type CorefileToken, CorefileTokenReader, tokenizeCorefile } from './tokens.ts';

export interface ServerBlock {
  /** Zones with optional ports, such as `.:53` or `corp.lab`. */
  keys: string[];
  plugins: Map<string, CorefileToken[]>;
}

/** The environment variables and files that a Corefile can reference. */
export interface CorefileEnvironment {
  variable(name: string): string | undefined;
  /** Returns a file's contents or, for a path ending in `/`, the directory's entries. */
  file(path: string): string | undefined;
}

export const createCorefileEnvironment = (
  { env }: ContainerStartContext,
  file: CorefileEnvironment['file'],
): CorefileEnvironment => ({ variable: (name) => env[name], file });

const maxImports = 10_000;

class Parser extends CorefileTokenReader {
  private readonly snippets = new Map<string, CorefileToken[]>();
  private imports = 0;

  constructor(
    text: string,
    file: string,
    private readonly outside: CorefileEnvironment,
    private readonly knows: (plugin: string) => boolean,
  ) {
    super(tokenizeCorefile(text), file);
  }

  blocks(): ServerBlock[] {
    const blocks: ServerBlock[] = [];
    while (this.next()) {
      const block: ServerBlock = { keys: [], plugins: new Map() };
      const isWhole = this.keys(block);
      const snippet = block.keys.length === 1 ? /^\((.*)\)$/.exec(block.keys[0] as string)?.[1] : undefined;
      if (isWhole && snippet !== undefined) this.define(snippet);
      else {
        if (isWhole) this.contents(block);
        if (block.keys.length > 0) blocks.push(block);
      }
    }
    return blocks;
  }

  /** Expands the environment variable references `{$NAME}` and `{%NAME%}`. */
  private filled(text: string): string {
    return text.includes('{')
      ? text.replace(
          /\{\$([^}]+)\}|\{%(.+?)%\}/g,
          (_, unix?: string, windows?: string) => this.outside.variable(unix ?? windows ?? '') ?? '',
        )
      : text;
  }

  /** Parses a block's keys. Returns false if the file ends right after them. */
  private keys({ keys }: ServerBlock): boolean {
    let isOpen = false;
    for (;;) {
      const key = this.filled(this.word);
      if (key === 'import' && this.isNewLine) {
        this.import();
        this.next();
        continue;
      }
      if (key === '{') {
        if (isOpen) throw this.error(`Expected another address but had '${key}' - check for extra comma`);
        return true;
      }
      isOpen = key.endsWith(',');
      if (key !== '') keys.push(key.replace(/,$/, ''));
      if (!this.next()) {
        if (isOpen) throw this.error('Unexpected EOF');
        return false;
      }
      if (!isOpen && this.isNewLine) return true;
    }
  }

  private define(name: string): void {
    if (this.snippets.has(name)) throw this.error(`redeclaration of previously declared snippet ${name}`);
    if (!this.is('{')) throw this.syntaxError('{');
    const words: CorefileToken[] = [];
    let depth = 1;
    while (depth > 0 && this.next()) {
      if (this.is('{')) depth += 1;
      if (this.is('}')) depth -= 1;
      if (depth > 0) words.push(this.words[this.at] as CorefileToken);
    }
    if (depth > 0) throw this.syntaxError('}');
    this.snippets.set(name, words);
  }

  /** Parses a block's body. Braces are optional for a single server block. */
  private contents(block: ServerBlock): void {
    const hasBraces = this.is('{');
    if (!hasBraces) this.at -= 1;
    while (this.next() && !this.is('}')) {
      if (this.is('import')) this.import();
      else this.plugin(block);
    }
    if (hasBraces && !this.is('}')) throw this.syntaxError('}');
  }

  private plugin({ plugins }: ServerBlock): void {
    const name = this.filled(this.word);
    if (!this.knows(name)) throw this.error(`Unknown directive '${name}'`);

    const words = plugins.getOrInsert(name, []);
    words.push(this.words[this.at] as CorefileToken);

    let depth = 0;
    while (this.next()) {
      if (this.is('{')) depth += 1;
      else if (this.isNewLine && depth === 0) {
        this.at -= 1;
        break;
      } else if (this.is('}')) {
        if (depth === 0) throw this.error("Unexpected '}' because no matching opening brace");
        depth -= 1;
      } else if (this.is('import') && this.isNewLine) {
        this.import();
        continue;
      }
      const word = this.words[this.at] as CorefileToken;
      words.push({ ...word, text: this.filled(word.text) });
    }

    if (depth > 0) throw this.error('Unexpected EOF');
  }

  /** Replaces an import directive with the imported tokens, so that the first of them is read next. */
  private import(): void {
    const from = this.at;
    if (!this.nextArgument()) throw this.argumentError();

    const name = this.filled(this.word);
    if (name === '') throw this.error('Import requires a non-empty filepath');
    if (this.nextArgument()) throw this.error('Import takes only one argument (glob pattern or file)');

    this.imports += 1;
    if (this.imports > maxImports) throw this.error(`maximum snippet import depth (${maxImports}) exceeded`);

    this.words.splice(from, 2, ...(this.snippets.get(name) ?? this.imported(name)));
    this.at = from - 1;
  }

  private imported(name: string): CorefileToken[] {
    const path = name.startsWith('/') ? name : `${this.file.slice(0, this.file.lastIndexOf('/') + 1)}${name}`;
    if (!/[*?]/.test(path)) {
      const text = this.outside.file(path);
      if (text === undefined) throw this.error(`File to import not found: ${name}`);
      return tokenizeCorefile(text, path);
    }
    const directory = path.slice(0, path.lastIndexOf('/') + 1);
    const pattern = path.slice(path.lastIndexOf('/') + 1);
    const fits = compileGlob(pattern);
    const names = (this.outside.file(directory) ?? '').split('\n').filter((each) => fits.test(each));
    return names.flatMap((each) => tokenizeCorefile(this.outside.file(directory + each) ?? '', directory + each));
  }
}

/** Throws if the Corefile is invalid. */
export const parseCorefile = (text: string, file: string, outside: CorefileEnvironment): ServerBlock[] =>
  new Parser(text, file, outside, isPlugin).blocks();

/** Returns the Corefile's syntax error, if any, without checking plugin names. */
export function findCorefileSyntaxError(text: string, file: string, outside: CorefileEnvironment): string | undefined {
  return findErrorMessage(() => new Parser(text, file, outside, () => true).blocks());
}

/**
 * Computes the hash that CoreDNS uses to detect Corefile changes. It is based on tokens, so it ignores comments and
 * spacing within lines.
 */
export function hashCorefile(blocks: readonly ServerBlock[]): string {
  const asGo = blocks.map(({ keys, plugins }) => ({
    Keys: keys,
    Tokens: Object.fromEntries(
      [...plugins]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([name, words]) => [name, words.map(({ file, line, text }) => ({ File: file, Line: line, Text: text }))]),
    ),
  }));
  const text = JSON.stringify(asGo).replace(/[<>&]/g, (letter) => `\\u00${letter.charCodeAt(0).toString(16)}`);
  return createHash('sha512').update(text).digest('hex');
}

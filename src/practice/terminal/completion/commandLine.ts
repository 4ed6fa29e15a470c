// Parses the command being typed for completion: its words up to the cursor and the quoting of the last one.
import { singleQuoted } from '#lib/formats/stringFormat.ts';

export interface PartialCommandLine {
  /** The words with quotes removed. The last one is still being typed. */
  words: string[];
  /** The last word. */
  current: string;
  /** The offset of the last word in the line, including its opening quote. */
  from: number;
  /** The unclosed quote at the end of the line, if any. */
  quote: '' | "'" | '"';
  /** True if the last word is the target of a redirection. */
  isFile: boolean;
}

/** Shell keywords that are followed by a command. */
const commandPrefixKeywords = new Set(['!', '{', 'do', 'elif', 'else', 'if', 'then', 'time', 'until', 'while']);
const isAssignment = (word: string): boolean => /^[A-Za-z_]\w*\+?=/.test(word);

class Scanner {
  private words: string[] = [];
  private word: string | undefined;
  private from = 0;
  private quote: PartialCommandLine['quote'] = '';
  private isFile = false;

  constructor(private readonly line: string) {}

  scan(): PartialCommandLine {
    for (let i = 0; i < this.line.length;) i += this.take(i);
    const command = this.words.findIndex((word) => !commandPrefixKeywords.has(word) && !isAssignment(word));
    const current = this.word ?? '';
    return {
      words: [...(command < 0 ? [] : this.words.slice(command)), current],
      current,
      from: this.word === undefined ? this.line.length : this.from,
      quote: this.quote,
      isFile: this.isFile,
    };
  }

  /** Consumes input at index `i` and returns the number of characters consumed. */
  private take(i: number): number {
    const char = this.line.charAt(i);
    const two = this.line.slice(i, i + 2);
    if (two === '$(' && this.quote !== "'") return this.command(2);
    if (this.quote === "'") return this.inQuotes(char);
    if (char === '\\' && (this.quote === '' || /^\\[$`"\\]/.test(two))) return this.add(two.slice(1), i, 2);
    if (this.quote === '"') return char === '`' ? this.command(1) : this.inQuotes(char);
    if (char === "'" || char === '"') return this.open(char, i);
    if (/[|&;()`\n]/.test(char)) return this.command(1);
    if (/[<>]/.test(char)) return this.redirection();
    if (/\s/.test(char)) return this.endWord();

    return this.add(char, i, 1);
  }

  private add(text: string, i: number, length: number): number {
    if (this.word === undefined) this.from = i;
    this.word = (this.word ?? '') + text;
    return length;
  }

  private open(quote: "'" | '"', i: number): number {
    this.quote = quote;
    return this.add('', i, 1);
  }

  private inQuotes(char: string): number {
    if (char === this.quote) this.quote = '';
    else this.word += char;
    return 1;
  }

  private endWord(): number {
    // The target of a redirection is not an argument of the command.
    if (this.word !== undefined && !this.isFile) this.words.push(this.word);
    if (this.word !== undefined) this.isFile = false;
    this.word = undefined;
    return 1;
  }

  private redirection(): number {
    if (!/^\d*$/.test(this.word ?? '')) this.endWord();
    this.word = undefined;
    this.isFile = true;
    return 1;
  }

  private command(length: number): number {
    this.words = [];
    this.word = undefined;
    this.quote = '';
    this.isFile = false;
    return length;
  }
}

export const parsePartialCommandLine = (line: string): PartialCommandLine => new Scanner(line).scan();

/**
 * Quotes a word so that the shell reads it literally, using the open quote or else backslashes. A leading `~` is not
 * escaped.
 */
export function quoteCompletion(word: string, quote: PartialCommandLine['quote']): string {
  if (quote === "'") return singleQuoted(word).slice(0, -1);
  if (quote === '"') return `"${word.replace(/["\\$`]/g, '\\$&')}`;
  return word.replace(/[\s'"\\|&;()<>$`*?[\]{}!#]/g, '\\$&');
}

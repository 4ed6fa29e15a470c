// Lists the commands in shell code without running it.
import { type Command, parse } from 'unbash';
import type { Json } from '#lib/json.ts';
import { getOwn } from '#lib/json.ts';
import { parseSshArguments } from '#node/commands/index.ts';

/** Programs that run another one, each with its options that take a value. */
const wrappers: Readonly<Record<string, RegExp>> = {
  sudo: /^-[ugh]$/,
  env: /^-[uC]$/,
  exec: /^-a$/,
  nice: /^-n$/,
  nohup: /^$/,
  setsid: /^$/,
  timeout: /^-[ks]$/,
  watch: /^-n$/,
  xargs: /^-[ILnPdsa]$/,
};

const maxNesting = 5;

export const isShellScript = (text: string): boolean => /^#!.*\b(?:ba|da)?sh\b/.test(text);

export class CommandScanner {
  /** The functions and aliases that the scanned code defines. */
  readonly definitions = new Set<string>();
  /** The latest value of each variable. It may contain expansions that only running the code could resolve. */
  private readonly variables = new Map<string, string>();
  private found: string[][] = [];
  private nesting = 0;

  /** Returns the words of each command. `isValid` is false if the code has a syntax error. */
  scan(code: string): { commands: string[][]; isValid: boolean } {
    this.found = [];
    try {
      return { isValid: this.scanNested(code), commands: this.found };
    } catch (error) {
      // The code is nested too deeply to parse, which the shell reports if it ever runs.
      if (!(error instanceof RangeError)) throw error;
      return { isValid: false, commands: this.found };
    }
  }

  private scanNested(code: string): boolean {
    if (this.nesting >= maxNesting) return true;
    this.nesting += 1;
    try {
      const script = parse(code);
      this.visit(script.commands, new Set());
      return (script.errors ?? []).length === 0;
    } finally {
      this.nesting -= 1;
    }
  }

  private visit(node: Json, seen: Set<object>): void {
    if (node === null || typeof node !== 'object' || seen.has(node)) return;
    seen.add(node);
    if (node.type === 'Function') this.definitions.add(node.name.text);
    if (node.type === 'Assignment' && node.value.type === 'Word') this.assign(node.name, node.value.value);
    if (node.type === 'Command') this.addCommand(node);
    // The parser computes some fields on first access, so they are not enumerable.
    for (const child of [...Object.values(node), node.value, node.parts, node.script]) this.visit(child, seen);
  }

  private expand(word: string): string {
    if (!word.includes('$')) return word;
    return word.replace(
      /\$(?:\{(\w+)(?::?[-=]([^{}]*))?\}|(\w+))/g,
      (whole, braced, fallback, plain) => this.variables.get(braced ?? plain) ?? fallback ?? whole,
    );
  }

  private assign(name: string, value: string): void {
    const expanded = this.expand(value);
    if (expanded.length < 500) this.variables.set(name, expanded);
  }

  private addCommand({ name, args, redirects }: Command): void {
    const words = [...(name ? [name] : []), ...args].map((word) =>
      this.expand(word.type === 'Word' ? word.value : word.text),
    );
    this.addWords(words);
    // A here-document is code if a shell reads it, or if it is saved as a script.
    for (const redirect of redirects) {
      if (redirect.type !== 'HereDoc') continue;
      const { text } = redirect.body;
      const isRead = ['bash', 'sh', 'ssh'].includes(words[0] ?? '') && !words.some((word) => word.includes(' '));
      if (isRead || isShellScript(text)) this.scanNested(text);
    }
  }

  private addWords(words: string[]): void {
    const [name, ...args] = words;
    if (name === undefined) return;
    this.found.push(words);
    const valueFlags = getOwn(wrappers, name);
    if (name === 'alias') for (const arg of args) this.definitions.add(arg.replace(/=.*/s, ''));
    else if (name === 'ssh') this.scanNested(parseSshArguments(args).command.join(' '));
    else if ((name === 'bash' || name === 'sh') && /^-\w*c$/.test(args[0] ?? '')) this.scanNested(args[1] ?? '');
    else if (valueFlags) {
      const isOwn = (arg: string, i: number): boolean =>
        /^-|^\d|^\w+=/.test(arg) || valueFlags.test(args[i - 1] ?? '-');
      const rest = args.slice([...args, 'end'].findIndex((arg, i) => i === args.length || !isOwn(arg, i)));
      if (name === 'watch') this.scanNested(rest.join(' '));
      else this.addWords(rest);
    }
  }
}

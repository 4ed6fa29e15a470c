// The shell in which the script itself would run. It has the script's variables, which the walkthrough does not show.

import type { Cluster } from '#cluster/index.ts';
import { quoteWord, singleQuoted } from '#lib/formats/stringFormat.ts';
import { resolveShellPath, tryReadFile } from '#linux/shell/index.ts';
import { listNodes } from '#linux/shell/syntaxTree.ts';
import type { HostMachine } from '#node/commands/index.ts';
import type { TerminalState, UserTerminal } from '../terminal/index.ts';
import { createTerminal, runInSimulatedTime } from '../terminal/scripts/userScript.ts';
import type { ScriptPart } from './syntax.ts';

/** The limit for one command of a solution. */
export const commandLimits = { total: 10 * 60_000 };

export class ScriptShell {
  /** The variables that hidden commands have set, with their values. */
  readonly variables = new Map<string, string>();
  private readonly terminal: UserTerminal;

  constructor(
    readonly cluster: Cluster,
    start: TerminalState | undefined,
  ) {
    this.terminal = createTerminal(cluster, structuredClone(start));
  }

  get machine(): HostMachine {
    return this.terminal.machine as HostMachine;
  }

  get cwd(): string {
    return this.run('pwd').stdout.trimEnd();
  }

  run(text: string): { status: number; stdout: string } {
    let stdout = '';
    const out = (more: string): void => {
      stdout += more;
    };
    const program = this.terminal.script(text, { out, err: () => {} });
    return { status: runInSimulatedTime(program, this.cluster, {}, commandLimits), stdout };
  }

  /** Returns the arguments that these words become. */
  expand(words: readonly string[]): string[] {
    const { stdout } = this.run(`printf '%s\\0' - ${words.join(' ')}`);
    return stdout.split('\0').slice(1, -1);
  }

  /** Call after a hidden command has assigned the variable. */
  remember(name: string): void {
    this.variables.set(name, this.expand([`"$${name}"`])[0] ?? '');
  }

  /** Reads as root. */
  readFile(path: string): string | undefined {
    return tryReadFile(this.machine.as('root').files, resolveShellPath(this.cwd, path));
  }

  writeFile(path: string, text: string): void {
    this.run(`printf %s ${singleQuoted(text)} > ${singleQuoted(path)}`);
  }

  /** Returns what a program such as `sed -i …` makes of a text. */
  editWith(editor: string, text: string): string {
    const path = '/tmp/walkthrough-edit.yaml';
    this.writeFile(path, text);
    return this.run(`${editor} ${path} > /dev/null; cat ${path}; rm -f ${path}`).stdout;
  }

  /** Returns the text of a part, with the values of the hidden variables in place of their names. */
  substitute({ node, script }: ScriptPart): string {
    const nodes = listNodes(node);
    const isHidden = (name: string): boolean => this.variables.has(name);
    const expansions = nodes.filter((each) =>
      each.type === 'ArithmeticExpansion'
        ? (each.text.match(/[a-zA-Z_]\w*/g) ?? []).every(isHidden)
        : (each.type === 'SimpleExpansion' || each.type === 'ParameterExpansion') &&
          isHidden(/\w+/.exec(each.text)?.[0] ?? ''),
    );
    let text = '';
    let at = node.pos;
    for (const { pos, end } of expansions.sort((a, b) => a.pos - b.pos || b.end - a.end)) {
      if (pos < at || end > node.end) continue;
      const source = script.slice(pos, end);
      const quotes = nodes.find((each) => each.type === 'DoubleQuoted' && each.parts.some((part) => part.pos === pos));
      const [value = ''] = this.expand([`"${source}"`]);
      const isAlone = quotes?.pos === pos - 1 && quotes.end === end + 1;
      if (isAlone) text += script.slice(at, pos - 1) + quoteWord(value);
      else if (quotes) text += script.slice(at, pos) + value.replace(/["$`\\]/g, '\\$&');
      else text += script.slice(at, pos) + value.trim().split(/\s+/).filter(Boolean).map(quoteWord).join(' ');
      at = isAlone ? end + 1 : end;
    }
    return text + script.slice(at, node.end);
  }
}

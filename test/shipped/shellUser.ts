// A user of the built program in a pseudo-terminal, with a temporary home and only harmless programs on the PATH.

import { spawnSync } from 'node:child_process';
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { waitUntil } from '../until.ts';

const require = createRequire(import.meta.url);
const { Terminal } = require('@xterm/headless') as typeof import('@xterm/headless');

/** What solutions and the startup files of shells use. None of these is a network client. */
const realPrograms =
  `bash zsh fish dash pwsh sh vim awk base64 cat chmod column cp cut diff dirname env grep head ls mkdir mv openssl
  ps rm sed seq sleep sort stty tail tee timeout touch tr uname uniq wc xargs`.split(/\s+/);

export const findOnTestPath = (name: string): string | undefined =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .map((directory) => join(directory, name))
    .find(existsSync);

/** The end of a prompt of the simulated bash, or of one that `startupFiles` sets. */
const promptPattern = /(?:\w+@[\w-]+:\S*[$#]|\([\w ./-]+\) (?:own\$|[$#]|[\w-]+[%#]|PS \S+>))$/;

const startupFiles = {
  '.bashrc': "PS1='own$ '\n",
  '.zshrc': "PROMPT='own$ '\n",
  '.config/fish/config.fish':
    "function fish_prompt; printf 'own$ '; end; set fish_greeting; set -g fish_autosuggestion_enabled 0\n",
  // Without it, fish parses all manual pages in the background.
  '.local/share/fish/generated_completions/none': '',
};

const timeout = 300_000;

export class ShellUser {
  readonly root = realpathSync(mkdtempSync(join(tmpdir(), 'shell-')));
  readonly home = join(this.root, 'home');
  readonly labHome = join(this.root, 'lab');
  private readonly screen = new Terminal({ cols: 160, rows: 40, scrollback: 10_000, allowProposedApi: true });
  private child: import('@lydell/node-pty').IPty | undefined;
  private exited: Promise<number> | undefined;
  private hasExited = false;

  /** `command` is Node.js and the script of cka-lab. */
  constructor(private readonly command: readonly [string, string]) {
    for (const [name, text] of Object.entries({ ...startupFiles, '../tmp/.keep': '', '../bin/.keep': '' })) {
      mkdirSync(dirname(join(this.home, name)), { recursive: true });
      writeFileSync(join(this.home, name), text);
    }
    for (const name of realPrograms) {
      const path = findOnTestPath(name);
      if (!path) continue;
      // PowerShell's launcher finds its files from its own path.
      if (name === 'pwsh')
        writeFileSync(join(this.root, 'bin', name), `#!/bin/sh\nexec '${path}' "$@"\n`, { mode: 0o755 });
      else symlinkSync(path, join(this.root, 'bin', name));
    }
    // kubectl's default editor.
    symlinkSync('vim', join(this.root, 'bin', 'vi'));
  }

  private envFor(shell: string): Record<string, string> {
    const { root, home, labHome } = this;
    const paths = { HOME: home, TMPDIR: join(root, 'tmp'), PATH: join(root, 'bin'), SHELL: join(root, 'bin', shell) };
    return {
      ...paths,
      CKA_LAB_HOME: labHome,
      TERM: 'xterm-256color',
      LANG: 'C.UTF-8',
      POWERSHELL_TELEMETRY_OPTOUT: '1',
      POWERSHELL_UPDATECHECK: 'Off',
    };
  }

  /** Runs cka-lab without a terminal, as a script or another window does. */
  run(args: readonly string[], { input = '', shell = 'bash', cwd = this.home } = {}) {
    const [node, script] = this.command;
    // fish cannot read a script from the socket that Node.js creates for a pipe.
    writeFileSync(join(this.root, 'input'), input);
    const stdin = openSync(join(this.root, 'input'), 'r');
    const options = { cwd, env: this.envFor(shell), encoding: 'utf8' } as const;
    const { stdout, stderr, status } = spawnSync(node, [script, ...args], { ...options, stdio: [stdin] });
    closeSync(stdin);
    return { stdout, stderr, status };
  }

  /** Starts cka-lab in the terminal, and returns what it prints before the first prompt. */
  open(args: readonly string[], shell = 'bash', variables = {}): Promise<string> {
    const [node, script] = this.command;
    const { cols, rows } = this.screen;
    const pty: typeof import('@lydell/node-pty') = require('@lydell/node-pty');
    const child = pty.spawn(node, [script, ...args], {
      cols,
      rows,
      cwd: this.home,
      env: { ...this.envFor(shell), ...variables },
    });
    child.onData((data) => this.screen.write(data));
    // fish and PowerShell wait for the responses to their terminal queries.
    this.screen.onData((data) => child.write(data));
    this.child = child;
    this.exited = new Promise((resolve) => child.onExit(({ exitCode }) => resolve(exitCode)));
    void this.exited.then(() => Object.assign(this, { hasExited: true }));
    return this.readUntilPrompt(-1);
  }

  private get row(): number {
    const { baseY, cursorY } = this.screen.buffer.normal;
    return baseY + cursorY;
  }

  /** The lines from this row to the cursor, with wrapped rows joined. */
  private linesFrom(first: number): string[] {
    const lines: string[] = [];
    for (let y = Math.max(0, first); y <= this.row; y++) {
      const row = this.screen.buffer.normal.getLine(y);
      lines.push((row?.isWrapped ? (lines.pop() ?? '') : '') + (row?.translateToString() ?? ''));
    }
    return lines.map((line) => line.trimEnd());
  }

  get prompt(): string {
    return promptPattern.exec(this.linesFrom(this.row - 1).at(-1) ?? '')?.[0] ?? '';
  }

  /** Waits until the terminal has shown this text. */
  see(text: string): Promise<void> {
    return this.waitUntil(() => this.linesFrom(0).join('\n').includes(text));
  }

  private async waitUntil(isDone: () => boolean): Promise<void> {
    for (const end = Date.now() + timeout; !isDone(); await pause(20))
      if (Date.now() > end || this.hasExited)
        throw new Error(`The terminal stopped at:\n${this.linesFrom(this.row - 30).join('\n')}`);
  }

  private async readUntilPrompt(row: number, typedLines = 0): Promise<string> {
    const isAsking = (): boolean =>
      this.linesFrom(this.row - 1)
        .at(-1)
        ?.endsWith('[y/N]') === true;
    const isReady = (): boolean => this.screen.buffer.active.type === 'normal' && (this.prompt !== '' || isAsking());
    await this.waitUntil(() => this.linesFrom(row).length > typedLines && isReady());
    return this.linesFrom(row).slice(typedLines).join('\n').replace(promptPattern, '');
  }

  /** Types a line, and returns its output up to the next prompt or question. `edit` is what the user does in vim. */
  async type(text: string, edit?: (text: string) => string): Promise<string> {
    let { row } = this;
    while (this.screen.buffer.normal.getLine(row)?.isWrapped) row -= 1;
    this.child?.write(`${text.replaceAll('\n', '\r')}\r`);
    if (edit) await this.editInVim(edit);
    return this.readUntilPrompt(row, text.split('\n').length);
  }

  /** Types a line that opens an editor, and presses keys there once it shows `text`. */
  async typeIntoEditor(line: string, text: string, keys: string): Promise<void> {
    const done = this.type(line);
    await this.seeInEditor(text);
    this.child?.write(keys);
    await done;
  }

  private seeInEditor(text: string): Promise<void> {
    const { alternate } = this.screen.buffer;
    const showsText = (_: unknown, y: number): boolean => !!alternate.getLine(y)?.translateToString().includes(text);
    return this.waitUntil(() => Array.from({ length: alternate.length }).some(showsText));
  }

  /** Pastes lines that end the shell, and waits for text, which can arrive after the exit. */
  async leaveWithPaste(lines: string, text: string): Promise<void> {
    this.child?.write(`\x1b[200~${lines}\x1b[201~\r`);
    await waitUntil(() => this.hasExited && this.linesFrom(0).join('\n').includes(text));
  }

  /** Presses Ctrl-C, and returns the output up to the next prompt. */
  interrupt(): Promise<string> {
    const { row } = this;
    this.child?.write('\x03');
    return this.readUntilPrompt(row, 1);
  }

  private async editInVim(edit: (text: string) => string): Promise<void> {
    const opened = join(this.root, 'tmp', 'opened');
    const edited = join(this.root, 'tmp', 'edited');
    await this.waitUntil(() => this.screen.buffer.active.type === 'alternate');
    this.child?.write(`:call writefile(getline(1, '$'), '${opened}') | echo toupper('written')\r`);
    // Vim's queries precede this output. A response that is sent after Vim has exited would go to the shell.
    await this.seeInEditor('WRITTEN');
    writeFileSync(edited, edit(readFileSync(opened, 'utf8').replace(/^\n$/, '')));
    this.child?.write(`:silent %delete | call setline(1, readfile('${edited}')) | wq\r`);
    await this.waitUntil(() => this.screen.buffer.active.type === 'normal');
  }

  /** Leaves the shell with this line, and returns its exit status. */
  exit(line: string): Promise<number> | undefined {
    this.child?.write(`${line}\r`);
    return this.exited;
  }

  async close(): Promise<void> {
    // An interactive shell can miss a SIGHUP that arrives while it is editing a line.
    if (!this.hasExited) this.child?.kill('SIGKILL');
    await this.exited;
    rmSync(this.root, { recursive: true, force: true, maxRetries: 10 });
  }
}

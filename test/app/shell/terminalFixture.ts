// A terminal on a simulated host, in a temporary directory whose bin/ represents the programs on the user's computer.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { type LabLease, openLab } from '#app/cluster/index.ts';
import { InteractiveShell, type RunningCommandLine } from '#app/shell/terminal.ts';
import { stdioWindow } from '#app/system/terminalWindow.ts';
import { newTerminal, type TerminalState } from '#practice/session/index.ts';

export interface RunningLine {
  child: RunningCommandLine;
  /** Returns the command's output so far. */
  output(): string;
  done: Promise<string>;
}

export class TerminalFixture {
  readonly folder = mkdtempSync(join(tmpdir(), 'terminal-'));
  readonly home = join(this.folder, 'lab');
  readonly keptStates: TerminalState[] = [];
  readonly shell: InteractiveShell;

  constructor(
    private readonly env: Readonly<Record<string, string>> = {},
    private readonly profile: 'plain' | 'standard' = 'plain',
  ) {
    mkdirSync(join(this.folder, 'bin'));
    mkdirSync(join(this.folder, 'tmp'));
    vi.stubEnv('TMPDIR', join(this.folder, 'tmp'));
    this.shell = this.openShell();
    onTestFinished(() => {
      this.shell.close();
      vi.unstubAllEnvs();
      rmSync(this.folder, { recursive: true, force: true });
    });
  }

  /** Each lease represents a separate window. */
  openLease(): LabLease {
    return openLab(this.home, this.profile);
  }

  openShell(): InteractiveShell {
    return new InteractiveShell(this.openLease(), newTerminal(), (state) => this.keptStates.push(state), {
      PATH: join(this.folder, 'bin'),
      ...this.env,
    }).attach();
  }

  /**
   * Installs a real program. In its script, `$OUT` is this fixture's directory, and `hold` waits until `release` is
   * called.
   */
  install(name: string, script: string): void {
    const preamble = `PATH=/usr/bin:/bin OUT='${this.folder}'\n[ "$1" = --version ] && exit\nhold() { until rm "$OUT/release" 2>/dev/null; do sleep 0.05; done; }`;
    writeFileSync(join(this.folder, 'bin', name), `#!/bin/sh\n${preamble}\n${script}\n`, { mode: 0o755 });
  }

  release(): void {
    writeFileSync(join(this.folder, 'release'), '');
  }

  get temporaryFiles(): string[] {
    return readdirSync(join(this.folder, 'tmp'));
  }

  /** Replaces the parts of paths that differ between runs. */
  normalize(text: string): string {
    return text.replaceAll(this.folder, 'DIR').replace(/(cka-lab-(?:files|unsaved))-\w+/g, '$1-X');
  }

  start(line: string, shell = this.shell): RunningLine {
    let text = '';
    const write = (more: string): void => {
      text += more;
    };
    const child = shell.run(line, { ...stdioWindow, write });
    return { child, output: () => this.normalize(text), done: child.done.then(() => this.normalize(text)) };
  }

  type(line: string): Promise<string> {
    return this.start(line).done;
  }

  /** Runs a script without a terminal in another window, as `cka-lab ssh base LINE` does. */
  async script(line: string): Promise<string> {
    let text = '';
    const write = (more: string): void => {
      text += more;
    };
    const shell = new InteractiveShell(this.openLease(), newTerminal(), () => {}, this.shell.env);
    await shell.script(line, { out: write, err: write }, stdioWindow);
    shell.close();
    return text;
  }
}

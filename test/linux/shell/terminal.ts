// A test terminal on a single host without a cluster.

import type { HostState } from '#linux/host/index.ts';
import {
  CallbackSink,
  HostFiles,
  type Shell,
  type ShellCommand,
  ShellInterpreter,
  ShellInterrupted,
  type ShellIo,
  type ShellMachine,
  TextSource,
  tools,
} from '#linux/shell/index.ts';

export interface ShellLineResult {
  stdout: string;
  stderr: string;
  status: number;
}

const startTime = Date.parse('2026-03-02T10:00:00Z');

export class Terminal {
  readonly host: HostState;
  private now = startTime;
  readonly shell: Shell;

  constructor(
    files: Readonly<Record<string, string>>,
    programs: Readonly<Record<string, ShellCommand>> = {},
    interactive = false,
  ) {
    this.host = {
      name: 'base',
      facts: {
        cpu: '2',
        memory: '4096Mi',
        ephemeralStorage: '20Gi',
        address: '10.0.0.5',
        kernelVersion: '6.1.0-37-amd64',
      } as never,
      files: {},
      units: {},
      images: [],
      pods: {},
      processes: {},
      bootedAt: startTime - 3600_000,
      runtime: 'containerd',
    };
    this.host.files['/root'] = { text: '', mode: 0o700, owner: 'root', directory: true };
    this.host.files['/root/work'] = { text: '', mode: 0o755, owner: 'root', directory: true };
    for (const [name, text] of Object.entries(files))
      this.host.files[`/root/work/${name}`] = { text, mode: 0o644, owner: 'root' };
    const machine: ShellMachine = {
      hostname: 'base',
      user: 'root',
      columns: 80,
      rows: 24,
      files: new HostFiles(this.host, { name: 'root', groups: ['root'], home: '/root' }, () => this.now, {
        programs: new Set([...Object.keys(tools), ...Object.keys(programs)]),
      }),
      now: () => this.now,
      homeOf: (user) => (user === 'root' ? '/root' : undefined),
      program: (name) => programs[name] ?? tools[name],
      programs: () => [...Object.keys(tools), ...Object.keys(programs)],
    };
    this.shell = new ShellInterpreter({
      machine,
      environment: { HOME: '/root', PATH: '/usr/local/bin:/usr/bin:/bin', USER: 'root' },
      cwd: '/root/work',
      interactive,
    });
  }

  /** Runs a line, completing waits immediately. Sends Ctrl-C after `interruptAfter` waits. */
  async type(line: string, { stdin = '', interruptAfter = Number.POSITIVE_INFINITY } = {}): Promise<ShellLineResult> {
    const typed = { stdout: '', stderr: '', status: 0 };
    const io: ShellIo = {
      input: new TextSource(stdin),
      out: new CallbackSink((text) => {
        typed.stdout += text;
      }),
      err: new CallbackSink((text) => {
        typed.stderr += text;
      }),
      more: new Map(),
    };
    const program = this.shell.run(line, io);
    let step = program.next();
    for (let waits = 0; !step.done; waits += 1) {
      if (waits === interruptAfter) step = program.throw(new ShellInterrupted());
      else {
        if (step.value.for === 'instant') this.now = step.value.at;
        if (step.value.for === 'change') this.now += 1000;
        step = program.next(undefined);
      }
    }
    typed.status = step.value;
    return typed;
  }
}

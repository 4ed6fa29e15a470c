// The state of a running Python program: its streams, its files and the machine that it runs on.
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import type { ShellFileSystem } from '../fileSystem.ts';
import type { ShellProgram } from '../program.ts';
import type { CommandCall } from '../types.ts';
import { PyDict, type PyModule } from './values.ts';

/** What differs between the Python of a host and that of a container image. */
export interface PythonInstallation {
  version: string;
  /** Returns a module that is not in the standard library, or that only this installation simulates. */
  findModule(name: string, process: PythonProcess): PyModule | undefined;
  /** Called regularly during loops and calls, so that time passes and the program can be interrupted. */
  pause(process: PythonProcess): ShellProgram<void>;
  /** Accounts for a large allocation. */
  allocate(bytes: number, process: PythonProcess): ShellProgram<void>;
  /** Called before the program sleeps, when its memory usage can be observed. */
  beforeSleep?(process: PythonProcess): void;
}

/** Size of the stdout buffer. Output to a terminal is not buffered. */
const stdoutBufferSize = 8192;

export class PythonProcess {
  readonly files: ShellFileSystem;
  readonly environ: PyDict;
  /** Returns the size in bytes of the values that the program can still reach. */
  measureMemory: () => number = () => 0;
  private buffered = '';
  private readonly gaps = new Set<string>();

  constructor(
    readonly call: CommandCall,
    readonly installation: PythonInstallation,
    readonly argv: readonly string[],
    private readonly isUnbuffered: boolean,
  ) {
    this.files = call.shell.machine.files;
    this.environ = new PyDict(Object.entries(call.env));
  }

  readonly resolve = (path: string): string => this.call.shell.resolve(path);

  readonly now = (): number => this.call.shell.machine.now();

  print(text: string, stream: 'stdout' | 'stderr'): void {
    if (stream === 'stderr') {
      this.call.err.push(text);
      return;
    }
    this.buffered += text;
    if (this.isUnbuffered || this.call.out.terminal || this.buffered.length > stdoutBufferSize) this.flush();
  }

  flush(): void {
    const text = this.buffered;
    this.buffered = '';
    if (text) this.call.out.push(text);
  }

  /** The line is printed even if the script catches the error, so that the gap is not mistaken for a result. */
  reportGap(name: string): void {
    if (!this.gaps.has(name))
      this.print(
        formatLimitNotice(`Python's ${name}`, 'Only a subset of Python for short scripts is available.'),
        'stderr',
      );
    this.gaps.add(name);
  }
}

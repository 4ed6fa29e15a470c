// A shell program is a generator that yields what it waits for.
import type { Wait } from '#lib/sim/index.ts';
import type { ShellFileSystem } from './fileSystem.ts';

/** Waits until a stream is ready. Handled inside the shell. */
export interface StreamWait {
  for: 'stream';
  ready(): boolean;
  /** How many scheduler steps the work done so far counts as. Defaults to 1. */
  effort?: number;
}

/** Waits for other tasks of the same shell. Handled inside the shell. */
interface TaskWait {
  for: 'tasks';
  tasks: readonly { readonly done: boolean }[];
}

/** Shows text in a pager. The result is whether a user was there to read it. */
export interface PagerWait {
  for: 'pager';
  text: string;
  args: readonly string[];
}

/** Runs code outside the simulation, while the driver does not hold the cluster. The result is its return value. */
interface CallbackWait {
  for: 'callback';
  run(): unknown;
}

/** Opens an editor on a machine's files. The result is a ShellEditorResult. */
export interface ShellEditorWait {
  for: 'editing';
  /** The editor command as typed: a name, or a command line such as the value of EDITOR. */
  command: string;
  args: readonly string[];
  cwd: string;
  env: Readonly<Record<string, string>>;
  machine: {
    readonly hostname: string;
    readonly user: string;
    readonly files: ShellFileSystem;
    homeOf(user: string): string | undefined;
  };
  /** The contents of stdin, for the `-` argument. */
  input?: string;
}

export interface ShellEditorResult {
  status: number;
  /** Error messages about files that could not be written, or about why no editor is available. */
  complaints: readonly string[];
}

/** The waits that are passed on to the shell's driver. */
export type DriverWait = Wait | PagerWait | CallbackWait | ShellEditorWait;

export type ShellWait = DriverWait | StreamWait | TaskWait;

// biome-ignore lint/suspicious/noExplicitAny: the result type depends on the kind of wait
export type ShellWaitResult = any;

export type ShellProgram<Result> = Generator<ShellWait, Result, ShellWaitResult>;

/** A shell program that yields only the waits that the driver handles. */
export type DriverProgram<Result> = Generator<DriverWait, Result, ShellWaitResult>;

/** The command that a shell is running. */
export interface ShellPosition {
  /** The source text. `place` is the offset of the command in it. */
  readonly source: string;
  readonly place: number;
  /** 1 outside substitutions, `eval` and traps. */
  readonly indirection: number;
  /** The call stack, which is empty unless the command is in a script file or a function. */
  readonly calls: readonly unknown[];
}

/** Follows the commands of a shell and of all the shells that it starts. */
export interface ShellObserver {
  /** Called before each command. Returns a wait that must complete before the command runs. */
  onCommand(shell: ShellPosition, argv: readonly string[]): Wait | undefined;
  /** Called when the command at the offset `place` fails outside any condition, as the ERR trap is. */
  onFailure(shell: ShellPosition, place: number, status: number): void;
}

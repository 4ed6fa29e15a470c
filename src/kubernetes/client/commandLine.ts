// Typed access to a program's command-line flags, for the components it runs. Callers pass upstream's default for unset
// flags.
import { parseGoDuration } from '#lib/go/duration.ts';
import type { ConfigurableProgram, DeclaredFlag } from '#lib/settings/index.ts';

/** `Name` is the flags that can be read. */
export class CommandLine<Name extends string = string> {
  constructor(
    private readonly flags: { get(name: Name): string | undefined },
    /** Reads a file on the program's host. */
    private readonly read: (path: string, flag: string) => string | undefined = () => undefined,
  ) {}

  text(name: Name): string | undefined {
    return this.flags.get(name);
  }

  list(name: Name, defaultValue = ''): string[] {
    return (this.text(name) ?? defaultValue).split(',').filter(Boolean);
  }

  number(name: Name, defaultValue: number): number {
    const text = this.text(name);
    return text !== undefined && /^-?\d+$/.test(text) ? Number(text) : defaultValue;
  }

  /** Returns the duration in milliseconds. */
  duration(name: Name, defaultValue: number): number {
    const text = this.text(name);
    if (text === undefined) return defaultValue;
    try {
      return parseGoDuration(text);
    } catch {
      return defaultValue;
    }
  }

  isOn(name: Name, defaultValue: boolean): boolean {
    const text = this.text(name);
    return text === undefined ? defaultValue : !/^(0|f|false)$/i.test(text);
  }

  /** Parses a value such as `a=true,b=false`. */
  toggles(name: Name): Record<string, boolean> {
    return Object.fromEntries(
      this.list(name)
        .map((toggle) => toggle.split('='))
        .map(([key = '', value]) => [key, value !== 'false']),
    );
  }

  /** Returns the contents of the file that the flag points to. */
  file(name: Name): string | undefined {
    const path = this.text(name);
    return path === undefined ? undefined : this.read(path, name);
  }

  /** Returns the contents of the files that a repeatable flag points to. */
  files(name: Name): string[] {
    return this.list(name).flatMap((path) => this.read(path, name) ?? []);
  }
}

/** The command line of a program that declares its settings (lib/settings/). */
export type ProgramCommandLine<Program extends ConfigurableProgram> = CommandLine<DeclaredFlag<Program>>;

/** The command line of a program that runs controllers or the scheduler. */
export type ComponentCommandLine = ProgramCommandLine<'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler'>;

const emptyCommandLine = new CommandLine(new Map());

/** Returns the command line of the program that runs a component, or an empty one. */
export const commandLineOf = ({ flags }: { flags?: ComponentCommandLine | undefined }): ComponentCommandLine =>
  flags ?? emptyCommandLine;

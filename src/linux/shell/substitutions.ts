// Process substitution: `<(...)` and `>(...)` expand to files that hold a command's output or feed its input.
import type { ParsedScript, ProcessSubstitutionPart } from 'unbash';
import { TextSource } from './streams.ts';
import type { ShellProgram } from './tasks.ts';
import type { Shell, ShellIo, SubstitutionFiles } from './types.ts';

export class ProcessSubstitutions implements SubstitutionFiles {
  private readonly printed = new Map<string, string>();
  /** The files of `>(...)`, each with the script that reads it after the writing command ends. */
  private readonly outputSubstitutions: { path: string; script: ParsedScript | undefined }[] = [];
  private count = 0;

  read(path: string): string | undefined {
    return this.printed.get(path);
  }

  *place(shell: Shell, { operator, script }: ProcessSubstitutionPart): ShellProgram<string> {
    if (operator === '>') {
      const path = `/tmp/sh-np.${++this.count}`;
      shell.machine.files.write(path, '');
      this.outputSubstitutions.push({ path, script });
      return path;
    }
    const text = script ? yield* shell.capture(script, shell.source) : '';
    let number = 63;
    while (this.printed.has(`/dev/fd/${number}`)) number -= 1;
    this.printed.set(`/dev/fd/${number}`, text);
    shell.substitutionPaths.push(`/dev/fd/${number}`);
    return `/dev/fd/${number}`;
  }

  *runAndRelease(shell: Shell, program: ShellProgram<number>): ShellProgram<number> {
    const outerPaths = shell.substitutionPaths;
    shell.substitutionPaths = [];
    try {
      return yield* program;
    } finally {
      this.release(shell.substitutionPaths);
      shell.substitutionPaths = outerPaths;
    }
  }

  release(paths: readonly string[]): void {
    for (const path of paths) this.printed.delete(path);
  }

  *feed(shell: Shell, io: ShellIo): ShellProgram<void> {
    for (const { path, script } of this.outputSubstitutions.splice(0)) {
      const input = new TextSource(shell.machine.files.read(path));
      shell.machine.files.remove(path);
      if (script) yield* shell.runInSubshell(script, { ...io, input });
    }
  }
}

// Reports the programs that a shell runs, and the files that they access, to the log of the user's command line.
import { type EffectLog, ErrorOutput } from '#lib/effects.ts';
import type { ShellFileSystem } from './machine.ts';
import type { InputSource, OutputSink } from './streams.ts';
import type { ShellProgram } from './tasks.ts';
import type { ShellMachine } from './types.ts';

/** Runs a program with `err` as its standard error, and logs how it ended. */
export function* logProgram(
  { effects, hostname }: ShellMachine,
  argv: readonly string[],
  { input, out, err }: { input: InputSource; out: OutputSink; err: OutputSink },
  run: (err: OutputSink) => ShellProgram<number>,
): ShellProgram<number> {
  if (!effects) return yield* run(err);
  const output = new ErrorOutput();
  effects.startProgram();
  const status = yield* run({
    push(text) {
      output.add(text);
      err.push(text);
    },
    drain: () => err.drain(),
    close: () => err.close(),
    terminal: err.terminal,
    path: err.path,
  });
  effects.endProgram({ argv, host: hostname, status }, output, input.isPipe ? out.path : undefined);
  return status;
}

export function logFileAccess(files: ShellFileSystem, host: string, effects: EffectLog): ShellFileSystem {
  const change = <Result>(paths: readonly string[], action: () => Result): Result => {
    try {
      const result = action();
      for (const path of paths) effects.addFile('filesWritten', { host, path });
      return result;
    } catch (error) {
      for (const path of paths) effects.addFile('filesRefused', { host, path });
      throw error;
    }
  };
  return {
    stat(path, follow) {
      effects.noteLookup({ host, path });
      return files.stat(path, follow);
    },
    names: (path) => files.names(path),
    allows: (path, access) => files.allows(path, access),
    read(path) {
      effects.noteLookup({ host, path });
      effects.addFile('filesRead', { host, path });
      return files.read(path);
    },
    write: (path, text) => change([path], () => files.write(path, text)),
    fill: (path, size, mode) => change([path], () => files.fill(path, size, mode)),
    makeDirectory: (path) => change([path], () => files.makeDirectory(path)),
    remove: (path) => change([path], () => files.remove(path)),
    rename: (from, to) => change([from, to], () => files.rename(from, to)),
    chmod: (path, mode) => change([path], () => files.chmod(path, mode)),
    chown: (path, owner, group) => change([path], () => files.chown(path, owner, group)),
    link: (target, path) => change([path], () => files.link(target, path)),
    touch: (path, at) => change([path], () => files.touch(path, at)),
  };
}

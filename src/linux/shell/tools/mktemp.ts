// The `mktemp` command: creates a temporary file or directory.
import { printToolError } from './options.ts';
import { defineSyncTool, printOutputLine, tryFileOperation } from './tool.ts';

export const mktemp = defineSyncTool(
  ['d|directory', 'q|quiet', 'u|dry-run', 'p|tmpdir=', 't', 'suffix='],
  (call, options) => {
    const { files } = call.shell.machine;
    const given = options.words[0];
    const directory =
      options.has('p') || options.has('t') || given === undefined
        ? options.value('p') || (call.env.TMPDIR ?? '/tmp')
        : '';
    const shape = `${directory && !given?.startsWith('/') ? `${directory.replace(/\/$/, '')}/` : ''}${given ?? 'tmp.XXXXXXXXXX'}${options.value('suffix') ?? ''}`;
    if (!/X{3,}[^X/]*$/.test(shape)) return printToolError(call, `too few X's in template ‘${given}’`);

    // The name depends only on the existing files, which keeps the simulation deterministic.
    const letters = (n: number): string =>
      shape.replace(/X{3,}/, (run) =>
        (n * 2_654_435_761 + 60_466_176).toString(36).padStart(run.length, 'k').slice(-run.length),
      );
    let n = 1;
    while (files.stat(call.shell.resolve(letters(n)))) n += 1;

    const path = letters(n);
    if (options.has('u')) return printOutputLine(call, path);

    const done = tryFileOperation(
      call,
      () =>
        options.has('d') ? files.makeDirectory(call.shell.resolve(path)) : files.write(call.shell.resolve(path), ''),
      (reason) => `failed to create file via template ‘${shape}’: ${reason}`,
    );
    if (!done) return 1;

    files.chmod(call.shell.resolve(path), options.has('d') ? 0o700 : 0o600);
    call.out.push(`${path}\n`);
    return 0;
  },
);

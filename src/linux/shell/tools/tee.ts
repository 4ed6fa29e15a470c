// The `tee` command: copies stdin to stdout and to files.
import { type OutputSink, write } from '../streams.ts';
import { defineTool, tryFileOperation } from './tool.ts';

export const tee = defineTool(['a|append', 'i|ignore-interrupts'], function* (call, options) {
  const { shell } = call;
  let status = 0;
  const paths = options.words.filter((name) =>
    tryFileOperation(
      call,
      () => {
        const path = shell.resolve(name);
        if (name === '/dev/null') return;
        shell.machine.files.write(
          path,
          options.has('a') && shell.machine.files.stat(path) ? shell.machine.files.read(path) : '',
        );
      },
      (reason) => `${name}: ${reason}`,
    ),
  );
  if (paths.length < options.words.length) status = 1;
  let stdout: OutputSink | undefined = call.out;
  for (let text = yield* call.input.read(); text !== undefined; text = yield* call.input.read()) {
    for (const name of paths)
      if (name !== '/dev/null')
        shell.machine.files.write(shell.resolve(name), shell.machine.files.read(shell.resolve(name)) + text);
    // Keep writing to the files even after the reader of stdout has closed the pipe.
    try {
      if (stdout) yield* write(stdout, text);
    } catch {
      stdout = undefined;
      status = 141;
    }
  }
  return status;
});

// The `tee` command: copies stdin to stdout and to files.
import { FileAppender } from '../fileAppender.ts';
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

  const appenders = paths
    .filter((name) => name !== '/dev/null')
    .map((name) => new FileAppender(shell, shell.resolve(name), call.err));
  let stdout: OutputSink | undefined = call.out;
  for (let text = yield* call.input.read(); text !== undefined; text = yield* call.input.read()) {
    for (const { append } of appenders) append(text);
    // Keep writing to the files even after the reader of stdout has closed the pipe.
    try {
      if (stdout) yield* write(stdout, text);
    } catch {
      stdout = undefined;
      status = 141;
    }
  }

  for (const { close } of appenders) close();
  return status;
});

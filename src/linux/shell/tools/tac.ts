// The `tac` command: prints the lines of files in reverse order.
import { write } from '../streams.ts';
import { defineTool, readInputFiles, splitIntoLines, withDirectoryMessage } from './tool.ts';

export const tac = defineTool(['!b|before', '!r|regex', '!s|separator='], function* (call, { words }) {
  const all = yield* readInputFiles(
    call,
    words,
    withDirectoryMessage(
      (name) => `${name}: read error: Invalid argument`,
      (name, reason) => `failed to open '${name}' for reading: ${reason}`,
    ),
  );
  for (const { text } of all)
    yield* write(
      call.out,
      splitIntoLines(text)
        .reverse()
        .map((line) => `${line}\n`)
        .join(''),
    );
  return all.length < Math.max(words.length, 1) ? 1 : 0;
});

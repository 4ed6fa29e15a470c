// The `fallocate` command: allocates disk space for a file immediately, without writing contents.
import { printToolError } from './options.ts';
import { defineSyncTool } from './tool.ts';

const powers = 'KMGT';

/** Parses a size. `512`, `10M` and `2GiB` use powers of 1024; `1GB` uses powers of 1000. */
function parseSize(text: string): number | undefined {
  const [, count, letter = '', unit = 'iB'] = /^(\d+)(?:([KMGT])(iB|B)?)?$/i.exec(text) ?? [];
  return count === undefined
    ? undefined
    : Number(count) * (unit === 'B' ? 1000 : 1024) ** (letter ? powers.indexOf(letter.toUpperCase()) + 1 : 0);
}

export const fallocate = defineSyncTool(
  ['l|length=', 'o|offset=', '!n|keep-size', 'x|posix', 'v|verbose'],
  (call, options) => {
    const { files } = call.shell.machine;
    const length = options.value('l');
    if (length === undefined) return printToolError(call, 'no length argument specified');

    const bytes = parseSize(length);
    if (!bytes) return printToolError(call, 'invalid length value specified');

    const [name] = options.words;
    if (name === undefined) return printToolError(call, 'no filename specified');

    const path = call.shell.resolve(name);
    const size = bytes + (parseSize(options.value('o') ?? '') ?? 0);
    if ((files.stat(path)?.size ?? 0) >= size) return 0;
    if (files.fill(path, size, 'whole') < size)
      return printToolError(call, 'fallocate failed: No space left on device');

    if (options.has('v')) call.out.push(`${name}: ${length} (${bytes} bytes) allocated.\n`);
    return 0;
  },
);

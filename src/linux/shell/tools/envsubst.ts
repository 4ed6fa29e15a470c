// The `envsubst` command: substitutes environment variables in stdin.
import { getOwn } from '#lib/json.ts';
import type { ShellCommand } from '../machine.ts';
import { readAll, write } from '../streams.ts';
import { defineTool } from './tool.ts';

export const envsubst: ShellCommand = defineTool(['v|variables', 'version', 'h|help'], function* (call, options) {
  const names = (text: string): string[] =>
    [...text.matchAll(/\$(?:\{(\w+)\}|([A-Za-z_]\w*))/g)].map((match) => match.slice(1).join(''));
  const [format] = options.words;
  if (options.has('v')) {
    yield* write(
      call.out,
      names(format ?? '')
        .map((name) => `${name}\n`)
        .join(''),
    );
    return 0;
  }

  const wanted = format === undefined ? undefined : new Set(names(format));
  const text = yield* readAll(call.input);
  const replaced = text.replace(
    /\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g,
    (whole, braced: string | undefined, bare: string) => {
      const name = braced ?? bare;
      return wanted && !wanted.has(name) ? whole : (getOwn(call.env, name) ?? '');
    },
  );
  yield* write(call.out, replaced);
  return 0;
});

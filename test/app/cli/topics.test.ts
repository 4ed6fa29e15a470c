// Tests what the commands add for a topic. They run in this process, which is quicker than the built program.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { createProgram } from '#app/cli/program.ts';
import { redirectStreams, type StreamRedirect } from '#app/system/stdio.ts';

const home = mkdtempSync(join(tmpdir(), 'topics-'));
beforeAll(() => {
  vi.stubEnv('CKA_LAB_HOME', home);
  vi.stubGlobal('__VERSION__', '0.0.0');
});
afterAll(() => {
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
  rmSync(home, { recursive: true, force: true });
});

async function type(line: string): Promise<string[]> {
  let printed = '';
  const append = (text: string): void => {
    printed += text;
  };
  const restore = redirectStreams({ out: append, err: append } as StreamRedirect);
  try {
    await createProgram(true).parseAsync(line.split(' '), { from: 'user' });
  } finally {
    restore();
  }
  return printed
    .replaceAll(/`[^`]*?(?=(docs|exam) )/g, '`cka-lab ')
    .trimEnd()
    .split('\n');
}

it('offers the tutorial and a set after a search for a topic', async () => {
  expect([(await type('docs gateway')).at(-1), (await type('labs gateway')).at(-1)]).toMatchInlineSnapshot(`
    [
      "To read the tutorial on this topic, run \`cka-lab docs tutorial-gateway\`.",
      "For new, timed tasks on Gateways and HTTPRoutes, run \`cka-lab exam start gateway\`.",
    ]
  `);
});

it("prints a tutorial's page", async () => {
  expect((await type('docs tutorial-gateway')).slice(0, 3)).toMatchInlineSnapshot(`
    [
      "Tutorial: The Gateway API",
      "",
      "Create a Gateway, attach HTTPRoutes to it, split traffic, and read the status of a broken route.",
    ]
  `);
});

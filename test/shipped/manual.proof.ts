// Types the transcripts of the manual into the simulated shell of the packed program. A page is one session.
// @module-tag nightly
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { node, programs } from './package.ts';
import { ShellUser } from './shellUser.ts';
import { normalize, toPattern } from './transcript.ts';

const pages = ['guide', 'help', 'commands', 'readiness', 'generated-tasks', 'first-day.ko'];

it.runIf(process.platform !== 'win32').each(pages)('prints what docs/%s.md shows', async (page) => {
  const text = readFileSync(new URL(`../../docs/${page}.md`, import.meta.url), 'utf8');
  const steps = [...text.matchAll(/^(\w+@[\w-]+:\S+\$) (.*)\n((?:(?!\w+@|```).*\n)*)/gm)];
  expect(steps).not.toEqual([]);

  const user = new ShellUser([node, programs['cka-lab']]);
  onTestFinished(() => user.close());
  await user.open(['shell']);

  for (const [, prompt, line = '', shown = ''] of steps) {
    expect(user.prompt, line).toBe(prompt);
    expect(normalize(await user.type(line)), line).toMatch(toPattern(shown));
  }
});

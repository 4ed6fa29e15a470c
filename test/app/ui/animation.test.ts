// Tests that the README's animation matches the current built app.
// @module-tag long
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { recordAnimation, animationPath } from '../../../build/recordAnimation.ts';
import { programs } from '../../shipped/package.ts';

function hasPseudoTerminals(): boolean {
  try {
    createRequire(import.meta.url)('@lydell/node-pty');
    return process.platform !== 'win32';
  } catch {
    return false;
  }
}

/** Returns the distinct texts of all frames. Times are masked, because they vary between runs. */
const textsOf = (diagram: string): Set<string> =>
  new Set(diagram.match(/[^>]+(?=<\/text>)/g)?.map((text) => text.replace(/\d:\d\d/g, '0:00')));

test.skipIf(!hasPseudoTerminals())(
  'the README animation matches the app (regenerate it with npm run animation)',
  async () => {
    expect(textsOf(await recordAnimation(programs['cka-lab']))).toEqual(textsOf(readFileSync(animationPath, 'utf8')));
  },
);

// Tests that the README's pictures match the current built app.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { pictures, recordPicture } from '../../../scripts/recordAnimation.ts';
import { programs } from '../../shipped/package.ts';

function hasPseudoTerminals(): boolean {
  try {
    createRequire(import.meta.url)('@lydell/node-pty');
    return process.platform !== 'win32';
  } catch {
    return false;
  }
}

/** Returns the distinct texts of all frames. Times are masked, also as large digits and bars, because they vary. */
const textsOf = (diagram: string): Set<string> =>
  new Set(
    diagram.match(/[^>]+(?=<\/text>)/g)?.map((text) =>
      text
        .replace(/\d:\d\d|\d+ min/g, '0:00')
        .replace(/[─-▟: ]+/g, ' ')
        .trim(),
    ),
  );

test.skipIf(!hasPseudoTerminals()).each(pictures)(
  'picture %# of the README matches the app (regenerate it with npm run animation)',
  async (picture) => {
    expect(textsOf(await recordPicture(programs['cka-lab'], picture))).toEqual(
      textsOf(readFileSync(picture.path, 'utf8')),
    );
  },
);

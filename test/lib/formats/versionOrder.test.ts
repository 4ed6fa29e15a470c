import { expect, it } from 'vitest';
import { comparePrerelease } from '#lib/formats/versionOrder.ts';

it('orders prereleases as Semantic Versioning does', () => {
  const ordered = ['1', 'alpha', 'alpha.1', 'alpha.beta', 'beta', 'beta.2', 'beta.11', 'rc.1', ''];
  for (const [i, left] of ordered.entries())
    for (const [j, right] of ordered.entries())
      expect(comparePrerelease(left, right), `${left} ${right}`).toBe(Math.sign(i - j));
});

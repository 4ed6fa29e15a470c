// Users' scripts read check IDs, so a released one must not disappear. `scripts/checkIds.ts` adds those of a release.
import { expect, it } from 'vitest';
import { listCheckIds } from './checkIds.ts';
import released from './releasedCheckIds.json' with { type: 'json' };

it('keeps every released check ID', () => {
  const current = listCheckIds();
  const lost = Object.entries(released).flatMap(([task, ids]) =>
    ids.filter((id) => !current[task]?.includes(id)).map((id) => `${task}: ${id}`),
  );

  expect(lost).toEqual([]);
});

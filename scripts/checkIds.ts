// Adds the current check IDs to those that must never disappear. `npm run fixture` runs it for a release.
import { writeFileSync } from 'node:fs';
import { listCheckIds } from '../test/tasks/checkIds.ts';
import saved from '../test/tasks/releasedCheckIds.json' with { type: 'json' };

const released: Record<string, string[]> = { ...saved };
for (const [task, ids] of Object.entries(listCheckIds()))
  released[task] = [...new Set([...(released[task] ?? []), ...ids])].sort();

const lines = Object.entries(released).map(([task, ids]) => `"${task}": ${JSON.stringify(ids)}`);
writeFileSync('test/tasks/releasedCheckIds.json', `{\n${lines.sort().join(',\n')}\n}\n`);

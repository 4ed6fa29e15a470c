// Tests that the step to format 17 leaves none of the old names, in data that 3.0.0 has saved.
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { migrateSaved } from '#app/store/migrations.ts';
import { unpackCluster } from '#app/store/pack.ts';
import { createEmptyProgress } from '#practice/progress/index.ts';

const by = { format: 16 };
const oldNames = /"(taken|asked|portals|overheard|talks?|heard|again|toldStart|toldCordon|standings|dropInFolders)":/g;

it('renames the fields of a cluster once', () => {
  const { files } = JSON.parse(
    String(brotliDecompressSync(readFileSync(new URL('oldNames.json.br', import.meta.url)))),
  );
  const saved = unpackCluster(files[0][1].trimEnd().split('\n').slice(2));
  const flow = { at: 1, asked: { ip: '10.96.0.1', port: 443 }, again: 1000, exchanges: [] };
  Object.assign(saved, { overheard: { seenAt: 1, talks: [flow] } });
  Object.assign(saved.base, { captures: [{ id: 1, heard: [{ talk: flow }] }] });
  const format = ({ hosts, base, trafficLog }: typeof saved): string => JSON.stringify([hosts, base, trafficLog]);
  expect(format(saved).match(oldNames)?.length).toBeGreaterThan(30);

  const migrated = migrateSaved('cluster', saved, by);
  const text = format(migrated);
  expect(text.match(oldNames)).toBeNull();
  expect(migrated.trafficLog?.flows).toEqual([
    { at: 1, destination: flow.asked, retransmittedAfter: 1000, exchanges: [] },
  ]);
  expect(format(migrateSaved('cluster', migrated, by))).toBe(text);
});

it('renames the objects of a lab on a real cluster', () => {
  const made = [{ resource: 'namespaces', name: 'shop' }];
  const progress = { ...createEmptyProgress(), openedReal: { lab: 'a', real: { made, asked: [] } } as never };
  expect(migrateSaved('progress', progress, by).openedReal?.real).toEqual({ setupObjects: made, taskObjects: [] });
});

// Opens the data of a save format, a minute after a release has saved it.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { openLab } from '#app/cluster/index.ts';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { countWarnings } from '#app/system/report.ts';
import type { Json } from '#lib/json.ts';
import { Session } from '#practice/session/index.ts';
import { extractArchive, savedDirectory } from './savedData.ts';

/** The one value in the archives that a migration replaces. Only the history of format 2 moves, and all others must stay. */
const withNotScored = (progress: Json): Json =>
  JSON.parse(JSON.stringify(progress), (_, value) =>
    value?.findings?.[0]?.found === 'counts only together with another check that passes'
      ? { ...value, notScored: true, findings: [] }
      : value,
  );

export function openSaved(file: string, name: 'lab' | 'exam') {
  const root = mkdtempSync(join(tmpdir(), 'saved-'));
  const expected = extractArchive(file, root);
  const home = join(root, name);
  const readLine = (path: string, index: number) =>
    JSON.parse(readFileSync(join(home, path), 'utf8').split('\n')[index]!);
  const header = readLine('cluster.json', 0);
  const progress = withNotScored(readLine('progress/progress.json', 1));
  const warnings = countWarnings();

  vi.useFakeTimers({ toFake: ['Date'], now: header.at + 60_000 });
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(root, { recursive: true, force: true });
    expect(countWarnings()).toBe(warnings);
  });

  const store = createDiskSessionStore(home, openLab(home));
  return { store, session: new Session(store), expected, progress, format: header['cka-lab'] };
}

const formatOf = (file: string): number => Number(/format-(\d+)/.exec(file)?.[1]);

/** The newest first. */
export const savedArchives = readdirSync(savedDirectory)
  .filter((name) => name.endsWith('.br'))
  .sort((a, b) => formatOf(b) - formatOf(a));

/** The progress and the open lab stay as they were. */
export function expectLabKept(file: string): void {
  const { store, session, expected, progress, format } = openSaved(file, 'lab');
  const loaded = store.readProgress();
  expect(file).toContain(`format-${format}.`);
  const { history, ...terminal } = progress.terminal ?? {};
  expect(loaded).toMatchObject(history ? { ...progress, terminal } : progress);
  for (const results of [loaded.attempts, loaded.exams]) expect(results).not.toEqual([]);
  // Before format 6, practice counted as evidence, and such a result keeps its worth.
  expect(loaded.attempts.some(({ legacy }) => legacy)).toBe(format < 6);
  expect(session.progress.plan().items).not.toEqual([]);
  if (format >= 6)
    expect({ ...loaded, attempts: loaded.attempts.slice(0, 1) }).toMatchObject({
      attempts: [{ faults: ['name'] }],
      drills: [{ done: true }, { done: false }],
    });

  expect(session.check().points).toEqual(expected.labPoints ?? expect.any(Number));
  expect(session.stop()).toMatchObject({ id: progress.opened.lab });
}

/** The exam finishes with the same score. */
export function expectExamKept(file: string): void {
  const { store, session, expected, progress } = openSaved(file, 'exam');
  const { score, tasks } = session.exam.finish();

  expect(Object.fromEntries(tasks.map(({ n, points }) => [n, points]))).toMatchObject(expected.taskPoints);
  expect(store.readProgress().exams).toMatchObject([...progress.exams, { score: expected.examScore ?? score }]);
}

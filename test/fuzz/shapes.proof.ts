// Changes the shape of every kind of YAML or JSON file that a user can write. Its reader must accept the file or report
// an error of its own, and never one of JavaScript. fuzz.property.ts does this for manifests.
// @module-tag nightly
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { readLabSources } from '#app/content/labs.ts';
import { loadDrills, loadExam, loadLab } from '#practice/labs/index.ts';
import { readManifest } from '#practice/labs/scenarios/manifest.ts';
import { createEmptyProgress } from '#practice/progress/index.ts';
import { formatProgressExport, parseProgressExport } from '#practice/session/progressExport.ts';
import { createUserFor, titleOf } from '../damage/user.ts';
import { kustomizationFiles } from './kustomizations.ts';
import { kustomize } from './shapes.property.ts';
import { listLeakedErrors, listShapeChanges } from './shapes.ts';
import { toolFiles } from './toolFiles.ts';

const root = join(import.meta.dirname, '../..');
const readRepositoryFile = (path: string): string => readFileSync(join(root, path), 'utf8');

it('kustomize builds the unchanged files', () =>
  expect(kustomize(kustomizationFiles).match(/^kind:/gm)).toHaveLength(5));

describe('cka-lab', () => {
  const expectOwnErrors = (text: string, read: (text: string) => unknown): void => {
    read(text);
    const changes = listShapeChanges(parse(text), 60);
    expect(listLeakedErrors(changes, (value) => void read(JSON.stringify(value, null, 1)))).toEqual([]);
  };

  it.each(['troubleshooting/ts-three-tier-chain', 'cluster-architecture/ca-rbac-revoke-secrets'])(
    'the lab %s',
    (path) => {
      const files = readLabSources(join(root, 'labs', path));
      expectOwnErrors(files['lab.yaml']!, (text) => loadLab(`labs/${path}`, { ...files, 'lab.yaml': text }));
    },
  );

  it('drills', () =>
    expectOwnErrors(readRepositoryFile('labs/drills/jobs.yaml'), (text) => loadDrills('jobs.yaml', text)));

  it('an exam', () =>
    expectOwnErrors(readRepositoryFile('labs/exams/mock-a.yaml'), (text) => loadExam('mock-a.yaml', text)));

  it('the index of a scenario', () =>
    expectOwnErrors(readRepositoryFile('test/practice/labs/scenarios/bakery/index.json'), (text) =>
      readManifest({ path: '/a', name: 'a', read: () => text, list: () => [], open: () => expect.unreachable() }),
    ));

  it('exported progress', () =>
    expectOwnErrors(formatProgressExport(createEmptyProgress()), (text) => parseProgressExport(text, 'progress.json')));
});

describe('on a host', () => {
  for (const target of toolFiles)
    it(`${titleOf(target)} accepts the unchanged file`, () => void createUserFor(target).succeed(target.works));
});

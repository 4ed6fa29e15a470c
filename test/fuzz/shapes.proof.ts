// Changes the shape of every kind of YAML or JSON file that a user can write. Its reader must accept the file or report
// an error of its own, and never one of JavaScript. fuzz.test.ts does this for manifests.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { readLabSources } from '#app/content/labs.ts';
import type { KubectlEnvironment } from '#clients/kubectl/environment.ts';
import { buildKustomization } from '#clients/kubectl/kustomize/index.ts';
import { copyClusterState } from '#cluster/copy.ts';
import type { Json } from '#lib/json.ts';
import { createEmptyProgress } from '#practice/progress/index.ts';
import { loadDrills, loadExam, loadLab } from '#practice/labs/index.ts';
import { readManifest } from '#practice/labs/scenarios/manifest.ts';
import { formatProgressExport, parseProgressExport } from '#practice/session/progressExport.ts';
import { type Target, targets } from '../damage/targets.ts';
import { createUserFor, titleOf, User } from '../damage/user.ts';
import { fullTier } from '../sampling.ts';
import { kustomizationFiles } from './kustomizations.ts';
import { listLeakedErrors, listShapeChanges } from './shapes.ts';
import { toolFiles } from './toolFiles.ts';

const root = join(import.meta.dirname, '../..');
const readRepositoryFile = (path: string): string => readFileSync(join(root, path), 'utf8');

function kustomize(files: Record<string, Json>): string {
  const texts = new Map(Object.entries(files).map(([path, value]) => [`/k/${path}`, stringify(value)]));
  const stat = (path: string) => {
    const directory = [...texts.keys()].some((each) => dirname(each) === path);
    if (!directory && !texts.has(path)) throw new Error('no such file');
    return { directory };
  };
  const environment = {
    cwd: '/k',
    env: {},
    now: () => 0,
    stderr: () => {},
    files: { stat, readFile: (path: string) => texts.get(path) },
  };
  return buildKustomization(environment as unknown as KubectlEnvironment, '.');
}

describe('kustomize', () => {
  it('builds the unchanged files', () => expect(kustomize(kustomizationFiles).match(/^kind:/gm)).toHaveLength(6));

  for (const [path, document] of Object.entries(kustomizationFiles))
    for (const [count, tier] of [
      [5, {}],
      [60, {}],
      [Number.POSITIVE_INFINITY, fullTier(path)],
    ] as const)
      it(`${path}, ${count} changes`, tier, () => {
        const read = (value: Json): string => kustomize({ ...kustomizationFiles, [path]: value });
        expect(listLeakedErrors(listShapeChanges(document, count), read)).toEqual([]);
      });
});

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

function expectOwnErrorsOnHost(target: Target, count: number): void {
  const { source, host, format, works, log } = target;
  const start = createUserFor(target);
  const changes = listShapeChanges(parse(start.read(source, host)), count);
  const read = (value: Json): string => {
    const user = new User(copyClusterState(start.cluster.state));
    user.write(source, format === 'json' ? JSON.stringify(value) : stringify(value), host);
    user.restart(target);
    return user.output(`${works}\n${log ?? ''}`, host);
  };
  expect(listLeakedErrors(changes, read)).toEqual([]);
}

describe('on a host', () => {
  for (const target of toolFiles)
    it(`${titleOf(target)} accepts the unchanged file`, () => void createUserFor(target).succeed(target.works));

  for (const target of [...toolFiles, ...targets.filter(({ format }) => format === 'yaml' || format === 'json')]) {
    it(titleOf(target), () => expectOwnErrorsOnHost(target, target.log === undefined ? 4 : 1));
    it(`${titleOf(target)}, more changes`, fullTier(titleOf(target)), () =>
      expectOwnErrorsOnHost(target, target.log === undefined ? 60 : 12),
    );
  }
});

import { dirname } from 'node:path';
import { expect } from 'vitest';
import { parse, stringify } from 'yaml';
import type { KubectlEnvironment } from '#clients/kubectl/environment.ts';
import { buildKustomization } from '#clients/kubectl/kustomize/index.ts';
import { copyClusterState } from '#cluster/copy.ts';
import type { Json } from '#lib/json.ts';
import { type Target, targets } from '../damage/targets.ts';
import { createUserFor, titleOf, User } from '../damage/user.ts';
import type { Property } from '../explore/property.ts';
import { kustomizationFiles } from './kustomizations.ts';
import { listLeakedErrors, listShapeChanges } from './shapes.ts';
import { toolFiles } from './toolFiles.ts';
import { fixedSeed } from './words.ts';

export function kustomize(files: Record<string, Json>): string {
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

function expectOwnErrorsOnHost(target: Target, count: number, seed: number): void {
  const { source, host, format, works, log } = target;
  const start = createUserFor(target);
  const changes = listShapeChanges(parse(start.read(source, host)), count, seed);
  const read = (value: Json): string => {
    const user = new User(copyClusterState(start.cluster.state));
    user.write(source, format === 'json' ? JSON.stringify(value) : stringify(value), host);
    user.restart(target);
    return user.output(`${works}\n${log ?? ''}`, host);
  };
  expect(listLeakedErrors(changes, read)).toEqual([]);
}

const hostFiles = [...toolFiles, ...targets.filter(({ format }) => format === 'yaml' || format === 'json')];

export const kustomizationShapes: Property = {
  name: 'kustomization-shapes',
  seconds: 3,
  listSubjects: () => Object.keys(kustomizationFiles),
  examples: Object.keys(kustomizationFiles).map((path) => [path, fixedSeed]),
  run(path, seed) {
    const read = (value: Json): string => kustomize({ ...kustomizationFiles, [path]: value });
    expect(listLeakedErrors(listShapeChanges(kustomizationFiles[path], 60, seed), read)).toEqual([]);
  },
};

export const hostFileShapes: Property = {
  name: 'host-file-shapes',
  seconds: 0.5,
  listSubjects: () => hostFiles.map(titleOf),
  examples: hostFiles.map((target) => [titleOf(target), fixedSeed]),
  run(title, seed) {
    for (const target of hostFiles.filter((each) => titleOf(each) === title))
      expectOwnErrorsOnHost(target, target.log === undefined ? 4 : 1, seed);
  },
};

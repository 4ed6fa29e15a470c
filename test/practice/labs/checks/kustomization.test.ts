// file with `as: kustomization`: the build of the user's files, and how its errors are reported.

import { expect, it } from 'vitest';
import { getOwn } from '#lib/json.ts';
import { clusterAfter, errorsOf, findingsOf } from './fixture.ts';

const world = clusterAfter([]);
const fields = {
  path: 'prod/kustomization.yaml',
  as: 'kustomization',
  conditions: [{ that: 'built.map(o, o.metadata.name + "=" + o.data.size) == ["p-paper=A3"]', expect: 'it' }],
};
const base = {
  'base/kustomization.yml':
    'configMapGenerator: [{name: paper, files: [size=data/size], options: {disableNameSuffixHash: true}}]',
  'base/data/size': 'A4',
  'prod/patch.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {name: paper}, data: {size: A3}}',
};

function check(overlay: string): string[] {
  const files = { ...base, [fields.path]: overlay };
  return findingsOf(world, 'file', fields, { readFile: (path) => getOwn(files, path) });
}

it('builds the overlay with its base, patches and generator files', () => {
  expect(check('{resources: [../base/], namePrefix: p-, patches: [{path: ./patch.yaml}]}')).toEqual([]);
  expect(check('{bases: [../base], namePrefix: p-}')).toEqual(['it | p-paper=A4']);
});

it.each([
  ['{resources: [../base], patches: [{path: missing.yaml}]}', 'lstat prod/missing.yaml: no such file or directory'],
  ['{resources: [../../../base]}', '../../../base'],
  ['{resources: [.]}', 'cycle detected'],
])('reports why %s does not build', (overlay, reason) => {
  const [finding, ...others] = check(overlay);
  expect(finding).toContain('a kustomization that builds in file ~/prod/kustomization.yaml | ');
  expect(finding).toContain(reason);
  expect(others).toEqual([]);
});

it('needs a path in the working directory', () => {
  expect(errorsOf('file', fields)).toEqual([]);
  expect(errorsOf('file', { ...fields, host: 'node01' })).toEqual([
    'a kustomization needs a relative path and no host',
  ]);
});

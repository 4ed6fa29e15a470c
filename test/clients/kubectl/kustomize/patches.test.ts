// Compares the results of patches with typical mistakes with those of Kustomize v5.7.1, which patches.json records.
import { expect, it } from 'vitest';
import { createOfflineKubectl } from '../offline.ts';
import recorded from './patches.json' with { type: 'json' };

function build(kustomization: string, patch = ''): string {
  const files = {
    '/home/me/app/kustomization.yaml': `resources: [r.yaml]\n${kustomization}\n`,
    '/home/me/app/r.yaml': recorded.resources,
    '/home/me/app/patch.yaml': patch,
  };
  return createOfflineKubectl(files).type('kustomize app');
}

it.each(Object.entries(recorded.cases))('%s', (_, { patch, output }) => {
  const screen = build('patches: [{path: patch.yaml}]', patch);
  expect(screen).toBe(output.startsWith('error: ') ? `${output.replace(/^(?=.)/gm, '2> ')}=> 1\n` : output);
});

it.each([
  ['nginx', 'nginx:1.28'],
  ['nginx:1.27', 'nginx:1.28'],
  ['nginx:1.2', 'nginx:1.27'],
  ['ngin', 'nginx:1.27'],
])('an images entry named %s gives %s', (name, image) => {
  expect(/image: (nginx.*)/.exec(build(`images: [{name: "${name}", newTag: "1.28"}]`))?.[1]).toBe(image);
});

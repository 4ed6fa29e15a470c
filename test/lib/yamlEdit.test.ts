import { expect, it } from 'vitest';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { updateYamlText } from '#lib/yaml/yamlEdit.ts';

const text = `# The overlay
resources: [../../base]
images:
  - name: nginx # pinned
    newTag: '1.28'
  - name: redis
    newTag: "7.4"
patches: []
`;

it('changes, adds and removes values, and keeps the layout of the others', () => {
  const images = [{ name: 'nginx', newTag: '1.29' }];
  expect(updateYamlText(text, { resources: ['../../base', 'hpa.yaml'], images, patches: [{ path: 'a.yaml' }] })).toBe(
    `# The overlay
resources: [../../base, hpa.yaml]
images:
  - name: nginx # pinned
    newTag: "1.29"
patches:
  - path: a.yaml
`,
  );
});

it('moves the entries of a list with their comments', () => {
  const value = parseYaml(text);
  expect(updateYamlText(text, { ...value, images: value.images.toReversed() })).toBe(`# The overlay
resources: [../../base]
images:
  - name: redis
    newTag: "7.4"
  - name: nginx # pinned
    newTag: '1.28'
patches: []
`);
});

it('keeps a list without indentation, and an octal mode', () => {
  expect(updateYamlText('mode: 0440\nitems:\n- a\n', { mode: 288, items: ['a', 'yes'] })).toBe(
    'mode: 0440\nitems:\n- a\n- "yes"\n',
  );
});

it('gives up on a text that is not a valid mapping', () => {
  expect([updateYamlText('a: [', { a: 1 }), updateYamlText('- a', { a: 1 })]).toEqual([undefined, undefined]);
});

// Tests the order of hints in each state of a lab, as a user gets them one after another.
import { describe, expect, it } from 'vitest';
import { loadTranslations } from '#app/content/translations.ts';
import type { Lab } from '#practice/labs/index.ts';
import { AttemptFixture } from '../../../app/store/attempts/fixture.ts';
import { reviewLabs } from '../../../app/store/attempts/reviewLab.ts';
import { formatWholeHint } from './format.ts';

const words = loadTranslations('en');

const createClass = (fields: string): string =>
  `echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: archive}, provisioner: a.io/b, ${fields}}' | kubectl apply -f -`;

const check = {
  id: 'class',
  kind: 'object',
  title: 'The class is right',
  why: 'The reclaim policy decides whether the data outlives a PVC.',
  weight: 100,
  resource: 'storageclasses.storage.k8s.io',
  name: 'archive',
  conditions: [
    { that: 'object.reclaimPolicy == "Retain"', expect: 'the required policy' },
    { that: 'object.volumeBindingMode == "WaitForFirstConsumer"', expect: 'the required mode' },
  ],
};

const lab: Lab = {
  ...(reviewLabs[0] as Lab),
  task: 'Create the class `archive` with the policy `Retain`. It must wait for a Pod.',
  skills: ['storage-classes'],
  passages: { 1: 'storage-classes#overview' },
  solution: `# Create the class\n${createClass('reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer')}`,
  checks: [check],
  hints: ['Write a manifest.', 'The binding mode decides when a volume is created. Use `WaitForFirstConsumer`.'],
};

const hidden: Partial<Lab> = {
  hidesFault: true,
  symptoms: [{ passage: 'pods#overview', tutorial: 'troubleshooting', checks: ['class'] }],
  hints: ['List the classes.', 'Each class has a `volumeBindingMode`.', 'The class is missing.'],
};

const wrongMode = createClass('reclaimPolicy: Retain, volumeBindingMode: Immediate');

function open(fields: Partial<Lab> = {}): AttemptFixture {
  const fixture = new AttemptFixture([{ ...lab, ...fields }]);
  fixture.session.start(lab.id);
  return fixture;
}

/** A repair is only named, because the tests of the diagnosis compare it. */
function readHint({ session }: AttemptFixture): string {
  const { number, of, topic = 'way', repair, ...hint } = session.hint(words);
  const text = formatWholeHint(hint).replace(/\d:\d\d/g, '0:00');
  return [`${number} of ${of}, ${topic}:`, text.replaceAll('\n\n', '\n  '), repair && '(steps)']
    .filter(Boolean)
    .join(' ');
}

const readHints = (fixture: AttemptFixture): string => [...new Set([1, 2, 3].map(() => readHint(fixture)))].join('\n');

describe('before any work', () => {
  it('begins with the passage, and ends with the solution', () => {
    expect(readHints(open())).toMatchInlineSnapshot(`
      "1 of 2, way: Write a manifest.
        [Docs > StorageClasses]
      2 of 2, way: The binding mode decides when a volume is created. Use \`WaitForFirstConsumer\`.
        [Solution]"
    `);
  });

  it('begins with the symptom of a hidden fault, and ends the secret with its cause', () => {
    const fixture = open(hidden);
    const read = () => `${readHint(fixture)}\n  secret: ${fixture.session.opened().keepsSecret}`;

    expect([read(), read(), read()].join('\n')).toMatchInlineSnapshot(`
      "1 of 3, where: List the classes.
        [Docs > Troubleshoot Pods]
        secret: true
      2 of 3, way: Each class has a \`volumeBindingMode\`.
        secret: true
      3 of 3, cause: The class is missing.
        What to do: Create the class.
        [Docs > StorageClasses] [Solution]
        secret: undefined"
    `);
  });

  it('continues after the hints that an earlier release has counted', () => {
    const fixture = open();
    fixture.store.changeProgress(({ opened }) => opened && Object.assign(opened, { hints: 1, hintCounts: { lab: 1 } }));

    expect(readHint(fixture)).toMatch(/^2 of 2, way: The binding mode/);
  });
});

describe('after a mistake', () => {
  it('gives the rule of the wrong field, what differs, and the repair', async () => {
    const fixture = open();
    await fixture.type(wrongMode);

    expect(readHints(fixture)).toMatchInlineSnapshot(`
      "1 of 3, rule: The binding mode decides when a volume is created.
        [Docs > StorageClasses: volumeBindingMode]
      2 of 3, what: StorageClass archive has \`volumeBindingMode: Immediate\`, which fails the check "The class is right". You set it at 0:00, with \`kubectl apply\`.
        The binding mode decides when a volume is created. Use \`WaitForFirstConsumer\`.
      3 of 3, repair: (steps)"
    `);
  });

  it('does not repeat the verdict of a check, or a text that came with an earlier mistake', async () => {
    const fixture = open();
    const readAfterCheck = async (line: string): Promise<string> => {
      await fixture.type(line);
      fixture.session.reviews.addDiagnosis(fixture.session.check());
      return readHints(fixture);
    };
    const withoutMode = `kubectl delete sc archive; ${createClass('reclaimPolicy: Retain')}`;

    expect(`${await readAfterCheck(wrongMode)}\n${await readAfterCheck(withoutMode)}`).toMatchInlineSnapshot(`
      "1 of 3, rule: The binding mode decides when a volume is created.
        [Docs > StorageClasses: volumeBindingMode]
      2 of 3, what: The binding mode decides when a volume is created. Use \`WaitForFirstConsumer\`.
      3 of 3, repair: (steps)
      3 of 3, repair: (steps)"
    `);
  });

  it('teaches the lesson of a field once, and takes no English word for its name', async () => {
    const create = (app: string): string =>
      `kubectl create service clusterip web --tcp=80; kubectl set selector service web app=${app}`;
    const conditions = [{ that: 'object.spec.selector.app == "shop"', expect: 'the right Pods' }];
    const target = { resource: 'services', namespace: 'default', name: 'web', conditions };
    const why = 'A selector that is too wide sends requests to other Pods.';
    const fixture = open({
      task: 'Create the Service `web`.',
      solution: create('shop'),
      checks: [{ ...check, ...target, why }],
      hints: ['Create the Service first.', 'Compare `selector` with the labels of the Pods.'],
    });
    await fixture.type(create('other'));

    expect(readHints(fixture)).toMatchInlineSnapshot(`
      "1 of 3, rule: A Service sends traffic only to Pods that have every label of its selector.
        Compare \`selector\` with the labels of the Pods.
        [Docs > StorageClasses]
      2 of 3, what: Service web in namespace default has \`app: other\` under \`selector\`, which fails the check "The class is right". You set it at 0:00, with \`kubectl set selector service web app=other\`.
      3 of 3, repair: (steps)"
    `);
  });

  it('corrects a slip at once', async () => {
    const fixture = open();
    await fixture.type(createClass('reclaimPolicy: Delete, volumeBindingMode: WaitForFirstConsumer'));

    expect(readHints(fixture)).toMatchInlineSnapshot(
      `"1 of 1, repair: StorageClass archive has \`reclaimPolicy: Delete\`, but the task asks for \`Retain\`. You set it at 0:00, with \`kubectl apply\`. (steps)"`,
    );
  });

  it('does not repeat the hints that the user has read before the work', async () => {
    const fixture = open();
    readHints(fixture);
    await fixture.type('kubectl create configmap notes');

    expect(readHints(fixture)).toBe('3 of 3, repair: (steps)');
  });

  it('says as much as the result of the test that the lab continues', async () => {
    const fixture = new AttemptFixture([lab]);
    fixture.session.startTest(lab.id);
    await fixture.type(wrongMode);
    fixture.session.reviews.addDiagnosis(fixture.session.submit());

    expect(readHint(fixture)).toMatchInlineSnapshot(`
      "1 of 3, rule: StorageClass archive has \`volumeBindingMode: Immediate\`, which fails the check "The class is right". You set it at 0:00, with \`kubectl apply\`.
        The binding mode decides when a volume is created.
        [Docs > StorageClasses: volumeBindingMode]"
    `);
  });

  it('ends with the solution, and not with the way back, if no repair is found', async () => {
    const fixture = open({ solution: '# Look\nkubectl get storageclass' });
    await fixture.type(wrongMode);
    readHints(fixture);

    const { repair, solution } = fixture.session.hint(words);
    expect({ repair, solution }).toEqual({ repair: undefined, solution: {} });
  });

  it("ends the secret with a hint that has the answer to the user's own mistake, and never adds the last one", async () => {
    const prices = (value: string) => `kubectl patch configmap prices -n shop -p '{"data":{"apple":"${value}"}}'`;
    const conditions = [{ that: 'object.data.apple == "5"', expect: 'the price' }];
    const target = { resource: 'configmaps', namespace: 'shop', name: 'prices', conditions, why: 'Prices are read.' };
    const hints = ['List the ConfigMaps.', 'An `apple` costs 5.', 'Set `apple` to 5 in `prices`.'];
    const fixture = open({ ...hidden, hints, solution: prices('5'), checks: [{ ...check, ...target }] });
    await fixture.type(prices('4'));
    const read = () => `${readHint(fixture)}\n  secret: ${fixture.session.opened().keepsSecret}`;

    expect([read(), read()].join('\n')).toMatchInlineSnapshot(`
      "1 of 3, where: Look at \`apple\` of ConfigMap prices in namespace shop. Find what is wrong there, with a command of your own.
        [Docs > Troubleshoot Pods]
        secret: true
      2 of 3, what: ConfigMap prices in namespace shop has \`apple: 4\` under \`data\`, which fails the check "The class is right". You set it at 0:00, with \`kubectl patch … -p '{"data":{"apple":"4"}}'\`.
        An \`apple\` costs 5.
        [Docs > StorageClasses]
        secret: undefined"
    `);
  });
});

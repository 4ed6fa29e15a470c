// Tests the diagnosis of a recorded attempt, as a check, the hints and the review show it.
import { expect, it, onTestFinished } from 'vitest';
import { scoreJson } from '#app/cli/text/json.ts';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { formatReview } from '#app/cli/text/reviewText.ts';
import { formatLabScore, formatRemarks } from '#app/cli/text/scoreText.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { createDiskSessionStore } from '#app/session/diskSessionStore.ts';
import { describeDiagnosis } from '#app/ui/text/diagnosis.ts';
import type { Diagnosis } from '#practice/diagnosis/types.ts';
import { commandOnHost } from '#practice/diagnosis/why/context.ts';
import type { CheckResult, Lab } from '#practice/labs/index.ts';
import { formatHint } from '#practice/session/hints/text.ts';
import { maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { explainForUser } from '#practice/session/why/index.ts';
import { AttemptFixture } from './fixture.ts';
import { reviewLabs } from './reviewLab.ts';

const create = 'kubectl create configmap offers -n shop';
const answer = 'echo done > answer.txt';
const misplace = ['kubectl create cm offers -n default', answer];
const style = { theme: plainTheme, width: 100 };

const lab: Lab = {
  ...(reviewLabs[0] as Lab),
  wrong: {
    'a.sh': `# Deletes the prices.\n${create}\n${answer}\nkubectl delete configmap prices -n shop\n`,
    'b.sh': `# You used the default namespace.\nkubectl create configmap offers\n${answer}\n`,
  },
};

async function attempt(lines: readonly string[], fields?: Partial<Lab>): Promise<AttemptFixture> {
  const fixture = new AttemptFixture([{ ...lab, ...fields }]);
  fixture.session.start(lab.id);
  await fixture.type(...lines);
  return fixture;
}

function check({ session }: AttemptFixture): string {
  const score = session.check();
  return formatLabScore(score, session.opened(), style) + formatRemarks(session.reviews.addDiagnosis(score), style);
}

const maskTimes = (text: string): string => text.replace(/\d:\d\d/g, '0:00');

const readDiagnosis = ({ session }: AttemptFixture): string =>
  formatRemarks(session.reviews.addDiagnosis(session.check()), style).trim();

it("ends a check with what differs, and adds the author's sentence for the same mistake", {
  tags: ['nightly'],
}, async () => {
  expect(check(await attempt(misplace))).toMatchInlineSnapshot(`
    "Publish the offers
       0/50 × failed     The ConfigMap exists
              Expected: ConfigMap offers in namespace shop
              Found:    ConfigMap offers is in namespace default
      30/30 ✓ passed     The answer is written
      20/20 ✓ passed     The prices are unchanged

    50 of 100 points (time 0:00, target 3:00)

    Why it fails: ConfigMap offers is in namespace default, but it belongs in shop. You created it at
    0:00, with \`kubectl create cm offers -n default\`.
    You used the default namespace.
    "
  `);
});

it("leaves out the author's sentence for another mistake with the same findings", async () => {
  const fixture = await attempt(['kubectl create configmap offer -n shop', answer]);
  expect(readDiagnosis(fixture)).toMatchInlineSnapshot(`
    "Why it fails: ConfigMap offers does not exist. You created ConfigMap offer at 0:00, with \`kubectl
    create configmap offer -n shop\`."
  `);
  await fixture.type(create);
  expect(readDiagnosis(fixture)).toBe('');
});

it('has no diagnosis before the first change, and no accusation for unfinished work', async () => {
  const fixture = await attempt(['kubectl get cm -A']);
  expect(readDiagnosis(fixture)).toBe('');
  await fixture.type(create);
  expect(readDiagnosis(fixture)).toMatchInlineSnapshot(
    `"Not done yet: The next requirement is "The answer is written". \`answer.txt\` does not exist."`,
  );
});

it("diagnoses a lab that is played from the user's own directory", { tags: ['nightly'] }, async () => {
  const source = { directory: '/labs/offers', warnings: [], missing: [] };
  expect(readDiagnosis(await attempt(misplace, { source }))).toBe(readDiagnosis(await attempt(misplace)));
});

it('does not show the fault that a task hides', async () => {
  expect(readDiagnosis(await attempt([answer], { hidesFault: true }))).toBe('');
});

it('names only the failed command where a task hides its fault', async () => {
  const fixture = await attempt([answer, `${create} --from-litreal=a=b`], { hidesFault: true });
  expect(maskTimes(readDiagnosis(fixture))).toMatchInlineSnapshot(`
    "Observed: Your \`kubectl create configmap\` at 0:00 failed. This command has no flag --from-litreal.
    The closest is --from-literal."
  `);
});

/** The symptom stays until the ConfigMap `offers` exists. Two requirements read different keys of `prices`. */
const secretLab: Partial<Lab> = {
  hidesFault: true,
  task: 'Restore `offers`.',
  hints: ['Look at the ConfigMaps.', 'The prices are wrong.'],
  solution: `${create}\nkubectl patch configmap prices -n shop -p '{"data":{"apple":"5","pear":"6"}}'`,
  checks: [
    { id: 'offers', kind: 'converge', title: 'The offers are served', weight: 40, name: 'offers', that: 'true' },
    { id: 'apple', kind: 'object', title: 'apple is 5', weight: 30, name: 'prices', that: 'object.data.apple == "5"' },
    { id: 'pear', kind: 'object', title: 'pear is set', weight: 30, name: 'prices', that: 'has(object.data.pear)' },
  ].map(({ that, ...check }) => ({
    ...{ ...check, resource: 'configmaps', namespace: 'shop', why: `The reason for ${check.id}.` },
    conditions: [{ that, expect: check.title }],
  })),
};

const listRows = (fixture: AttemptFixture): string[] => check(fixture).match(/(?<=× failed +)\S.*/g) ?? [];

it('shows only the symptom of a hidden fault, but keeps every finding in JSON', { tags: ['nightly'] }, async () => {
  const fixture = await attempt(['kubectl create configmap notes'], secretLab);
  expect(check(fixture)).toMatchInlineSnapshot(`
    "Publish the offers
       0/40 × failed     The offers are served
              Expected: ConfigMap offers in namespace shop
              Found:    it does not exist
       0/60 × failed     2 more requirements, which would reveal the cause

    0 of 100 points (time 0:00, target 3:00)
    "
  `);
  const { checks } = JSON.parse(scoreJson(fixture.session.check(), fixture.session.opened()));
  expect(checks.map(({ findings, cause }: CheckResult) => [findings.length, cause])).toEqual(Array(3).fill([1, null]));
  expect(formatReview(fixture.review(), style)).not.toMatch(/apple|pear/);
});

it('shows a hidden requirement once the user has changed what it reads, or no symptom is left', {
  tags: ['nightly'],
}, async () => {
  const fixture = await attempt([`kubectl patch configmap prices -n shop -p '{"data":{"apple":"4"}}'`], secretLab);
  expect(listRows(fixture)).toEqual([
    'The offers are served',
    'apple is 5',
    '1 more requirement, which would reveal the cause',
  ]);
  // These hints are about the user's own value.
  for (let i = 0; i < 3; i++) fixture.session.hint();
  expect(listRows(fixture)).not.toContain('pear is set');
  await fixture.type(create);
  expect(listRows(fixture)).toEqual(['apple is 5', 'pear is set']);
});

it('shows every requirement and the related pages after the last hint', async () => {
  const fixture = await attempt([], secretLab);
  fixture.session.hint();
  expect([listRows(fixture).length, fixture.session.opened().keepsSecret]).toEqual([2, true]);
  fixture.session.hint();
  expect([listRows(fixture).length, fixture.session.opened().keepsSecret]).toEqual([3, undefined]);
});

it('counts a second cause', async () => {
  const fixture = await attempt([
    `kubectl patch configmap prices -n shop -p '{"data":{"apple":"4"}}'`,
    misplace[0] ?? '',
    answer,
  ]);
  expect(maskTimes(readDiagnosis(fixture))).toMatchInlineSnapshot(`
    "Why it fails: \`apple\` of ConfigMap prices was changed from \`3\` to \`4\`, which fails the check "The
    prices are unchanged". You set it at 0:00, with \`kubectl patch … -p '{"data":{"apple":"4"}}'\`.
    There is another cause, which the next check names once you have corrected this one."
  `);
  const { session } = fixture;
  expect(session.reviews.addDiagnosis(session.check()).diagnosis?.others).toBe(1);
});

it('names the open item if the search of a check stops without a result', async () => {
  const fixture = await attempt(misplace);
  const { quick } = maxDiagnosisWork;
  onTestFinished(() => void Object.assign(maxDiagnosisWork, { quick }));
  maxDiagnosisWork.quick = 0;
  await fixture.type('kubectl delete cm offers -n default');
  expect(readDiagnosis(fixture)).toBe('The next requirement is "The ConfigMap exists".');
});

it('calls it a mistake only in the review of submitted work', { tags: ['nightly'] }, async () => {
  const fixture = new AttemptFixture([lab]);
  const readLabel = () => /^(Mistake|Why it fails):/m.exec(formatReview(fixture.review(), style))?.[1];
  fixture.session.startTest(lab.id);
  await fixture.type(...misplace);
  fixture.session.submit();
  expect(readLabel()).toBe('Mistake');

  await fixture.type('kubectl create cm other -n shop');
  expect(readLabel()).toBe('Why it fails');
});

const readHint = (fixture: AttemptFixture): string => {
  fixture.wait(1);
  const hint = fixture.session.hint();
  fixture.wait(1);
  return `${hint.number} of ${hint.of}: ${formatHint(hint, loadTranslations('en'))}`;
};

const readHints = (fixture: AttemptFixture): string =>
  maskTimes([...new Set([1, 2, 3].map(() => readHint(fixture)))].join('\n'));

it("gives the cause of a rejected manifest, and a repair of the user's file", async () => {
  const manifest = 'apiVersion: v1\\nkind: ConfigMap\\nmetadata:\\n  name: offers\\n  namespace:shop\\n';
  const fixture = await attempt([answer, `printf '${manifest}' > my.yaml`, 'kubectl apply -f my.yaml']);
  expect(readHints(fixture)).toMatchInlineSnapshot(`
    "1 of 2: Your \`kubectl apply -f my.yaml\` at 0:00 failed. A key needs a colon after it, and a space before its value. Write \`namespace: shop\`. Look at my.yaml, line 5.
    2 of 2: \`\`\`
    vim my.yaml
    \`\`\`

    \`\`\`diff
       name: offers
    -  namespace:shop
    +  namespace: shop
    \`\`\`

    \`\`\`
    kubectl apply -f my.yaml
    \`\`\`"
  `);
});

it('skips the hints for finished work', async () => {
  const hintChecks = lab.checks.slice(0, 2).map(({ id }) => [id]);
  const fixture = await attempt([create], { hints: ['Use kubectl create.', 'Use echo.'], hintChecks });
  expect(readHints(fixture)).toMatchInlineSnapshot(`
    "1 of 2: Use echo.
    2 of 2: \`\`\`
    echo done > answer.txt
    \`\`\`"
  `);
});

it.each([
  ['a task', {}],
  ['an unrepaired fault', secretLab],
])("ends with the lab's last hint for %s without a diagnosis", async (_, fields) => {
  const hints = ['First.', 'Second.', 'Last.'];
  const fixture = await attempt(['kubectl create configmap notes'], { ...fields, hints, solution: '' });
  expect(readHints(fixture)).toBe('1 of 3: First.\n2 of 3: Second.\n3 of 3: Last.');
});

it('has hints for each mistake, and lists them and `why` in the review', { tags: ['nightly'] }, async () => {
  const fixture = await attempt([]);
  const hints = [readHint(fixture)];
  await fixture.type(...misplace);
  hints.push(...[1, 2].map(() => readHint(fixture)));
  await fixture.type(create, 'echo undone > answer.txt');
  hints.push(readHint(fixture));
  expect(hints.join('\n')).toMatchInlineSnapshot(`
    "1 of 1: Use kubectl create.
    1 of 1: ConfigMap offers is in namespace default, but it belongs in shop. You created it at 0:02, with \`kubectl create cm offers -n default\`.

    You used the default namespace.

    \`\`\`
    kubectl create configmap offers -n shop
    \`\`\`
    1 of 1: ConfigMap offers is in namespace default, but it belongs in shop. You created it at 0:02, with \`kubectl create cm offers -n default\`.

    You used the default namespace.

    \`\`\`
    kubectl create configmap offers -n shop
    \`\`\`
    1 of 3: Use kubectl create."
  `);

  const store = { ...createDiskSessionStore(fixture.home, fixture.terminal.openLease()), labInUse: () => lab };
  const caller = { command: () => commandOnHost('base', 'true'), readFailure: () => undefined };
  explainForUser(store, undefined, caller, false);
  const text = formatReview(fixture.review(), style).replace(/\d:\d\d/g, '0:00');
  expect(text.slice(text.indexOf('Checks and help'), text.indexOf('\nSlips'))).toMatchInlineSnapshot(`
    "Checks and help that you requested
    • 0:00: a hint, before any command.
      Use kubectl create.
    • 0:00: a hint, after command 2.
      ConfigMap offers is in namespace default, but it belongs in shop. You created it at 0:00, with
      \`kubectl create cm offers -n default\`.

      You used the default namespace.

        kubectl create configmap offers -n shop
    • 0:00: a hint, after command 4.
      Use kubectl create.
    • 0:00: why, after command 4.
      \`answer.txt\` contains \`undone\`, which fails the check "The answer is written". This comes from
      your \`echo undone > answer.txt\` at 0:00.
    "
  `);
  expect(fixture.session.opened().helped).toBe(false);
});

it('does not give a controller that the task lacks by design as the cause of a mistake', async () => {
  const solution = 'kubectl create ingress web -n shop --rule=shop.example/=web:80';
  const conditions = [{ that: 'object.spec.rules[0].host == "shop.example"', expect: 'the host' }];
  const target = { resource: 'ingresses.networking.k8s.io', namespace: 'shop', name: 'web', conditions };
  const fields = {
    solution,
    prepare: [...lab.prepare, 'kubectl run web -n shop --image=nginx:1.29 --port=80 --expose', 'sleep 30'],
    checks: [{ id: 'host', kind: 'object', title: 'The host is set', weight: 100, ...target }],
  };
  const fixture = await attempt([solution.replace('shop.', 'store.')], fields);
  const store = {
    ...createDiskSessionStore(fixture.home, fixture.terminal.openLease()),
    labInUse: () => ({ ...lab, ...fields }),
  };
  const caller = { command: () => commandOnHost('base', 'true'), readFailure: () => undefined };
  expect(explainForUser(store, undefined, caller, false)).toMatchObject({
    steps: [],
    cause: undefined,
    others: ['ingress/web -n shop'],
    diagnosis: { kind: 'mistake', command: 1 },
  });
});

it('discards a hint if another window opens a lab during its search', async () => {
  const { session } = await attempt(misplace);
  const { reviews } = session;
  const work = reviews.openWork();
  const diagnose: typeof work.diagnose = (results) => {
    const found = work.diagnose(results);
    session.play({ ...lab, id: 'wl-other' });
    return found;
  };
  reviews.openWork = () => ({ ...work, diagnose });
  expect(() => session.hint()).toThrow('Another window has changed the task. Run `cka-lab hint` again.');
  expect(session.opened().hintsShown).toEqual([]);
});

it("names the user's harmful change in a lab with steps, and not the work of an earlier step", async () => {
  const [offers, , prices] = lab.checks.map((check) => [{ ...check, weight: 100 }]);
  const steps = [offers, prices].map((checks = []) => ({ title: 'A step', text: 'Keep the prices.', checks }));
  const fixture = await attempt([create], { steps, checks: [] });
  fixture.session.check();
  await fixture.type('kubectl patch configmap prices -n shop -p \'{"data":{"apple":"4"}}\'');
  expect([readDiagnosis(fixture), readHint(fixture)].join('\n')).toMatchInlineSnapshot(`
    "Why it fails: \`apple\` of ConfigMap prices in namespace shop was changed from \`3\` to \`4\`. Undoing
    this makes the check "The prices are unchanged" pass.
    1 of 1: \`\`\`
    kubectl edit configmap prices -n shop
    \`\`\`

    \`\`\`diff
     data:
    -  apple: "4"
    +  apple: "3"
     kind: ConfigMap
    \`\`\`"
  `);
});

it('finds the harmful change among many harmless ones in a lab without a solution', async () => {
  const names = ['a', 'b', 'c', 'd'];
  const lines = [
    ...names.map((name) => `kubectl label namespace shop ${name}=seen`),
    `kubectl patch configmap prices -n shop -p '{"data":{"apple":"4"}}'`,
    ...names.map((name) => `kubectl create configmap ${name}`),
  ];
  expect(readDiagnosis(await attempt(lines, { solution: '' })).replace(/\d:\d\d/g, '0:00')).toMatchInlineSnapshot(`
    "Why it fails: \`apple\` of ConfigMap prices was changed from \`3\` to \`4\`. You set it at 0:00, with
    \`kubectl patch … -p '{"data":{"apple":"4"}}'\`. Undoing this makes the check "The prices are
    unchanged" pass."
  `);
});

it('gives the chain of `why` for a mistake without a repair', async () => {
  const conditions = [{ that: 'object.status.phase == "Running"', expect: 'a running Pod' }];
  const target = { resource: 'pods', namespace: 'default', name: 'web', conditions };
  const fixture = await attempt(['kubectl set image pod web web=nginx:nope'], {
    profile: 'standard',
    solution: '',
    prepare: ['kubectl run web --image=nginx:1.999'],
    checks: [{ id: 'runs', kind: 'object', title: 'It runs', weight: 100, ...target }],
  });
  fixture.wait(30);
  const hints = [1, 2].map(() => readHint(fixture));
  expect(hints.join('\n').replace(/\d:\d\d/g, '0:00')).toMatchInlineSnapshot(`
    "1 of 2: Container web of Pod web does not start because the kubelet cannot get the image nginx:nope. This command shows it:

    \`\`\`
    kubectl describe pod web -n default
    \`\`\`
    2 of 2: \`containers.image\` of Pod web in namespace default was changed from \`nginx:1.999\` to \`nginx:nope\`, and the present failure leads back to this value. You set it at 0:00, with \`kubectl set image pod web web=nginx:nope\`.

    Use kubectl create.

    The image nginx:nope does not exist: its repository has no such tag. Look at pod/web -n default, spec.containers\\[0\\].image."
  `);
});

it('has the diagnosis in --json and in Korean', async () => {
  const { session } = await attempt([create, 'echo undone > answer.txt']);
  const score = session.reviews.addDiagnosis(session.check());
  const { diagnosis, likelyMistake } = JSON.parse(scoreJson(score, session.opened()));
  expect({ diagnosis, likelyMistake }).toMatchInlineSnapshot(`
    {
      "diagnosis": {
        "checks": [
          "answer",
        ],
        "command": 2,
        "concept": null,
        "kind": "mistake",
        "others": 0,
        "text": "\`answer.txt\` contains \`undone\`, which fails the check "The answer is written". This comes from your \`echo undone > answer.txt\` at 0:00.",
        "where": "\`answer.txt\`",
      },
      "likelyMistake": "\`answer.txt\` contains \`undone\`, which fails the check "The answer is written". This comes from your \`echo undone > answer.txt\` at 0:00.",
    }
  `);
  expect(describeDiagnosis(score.diagnosis as Diagnosis, loadTranslations('ko'))).toMatchInlineSnapshot(
    `"\`answer.txt\` 파일의 내용은 \`undone\`입니다. 이 상태로는 "The answer is written" 검사를 통과하지 못합니다. 0:00에 실행한 \`echo undone > answer.txt\` 명령의 결과입니다."`,
  );
});

it('saves the chain of `why` when an exam task is diagnosed', { tags: ['nightly'] }, async () => {
  const ready = { that: 'object.status.phase == "Running"', expect: 'a running Pod' };
  const target = { resource: 'pods', namespace: 'shop', name: 'web' };
  const checks = [{ id: 'runs', kind: 'converge', title: 'It runs', weight: 100, ...target, conditions: [ready] }];
  const solution = 'kubectl run web -n shop --image=nginx:1.29\n';
  const fixture = new AttemptFixture(reviewLabs.map((each) => ({ ...each, solution, checks }) as object as Lab));
  const { exam } = fixture.session;
  exam.start('mock-x');
  await fixture.type(
    `ssh ${exam.open(1).hosts[0]}`,
    `${solution.trim()} --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`,
  );
  fixture.wait(30);
  await fixture.type('kubectl get pods -n shop');
  exam.finish();
  const text = formatReview(fixture.review('1'), style).replace(/cka\d+/g, 'HOST');
  expect(text.slice(text.indexOf('Mistake:'), text.indexOf('\nChecks'))).toMatchInlineSnapshot(`
    "Mistake: Pod web has \`nodeSelector: {a: b}\`, which fails the check "It runs". You set it at 0:00,
    with \`kubectl run\`.
    The shortest way to find it:
    1. Pod web is Pending because the scheduler rejects every node.
        HOST$ kubectl describe pod web -n shop
    2. No node has labels that match a=b.
        HOST$ kubectl get nodes --show-labels
    Cause: The Pod's nodeSelector requires a=b, which matches no node.
    Repair:
      The field cannot be changed, so recreate the object.
      $ kubectl get pod web -n shop -o yaml > fixed.yaml
      $ vim fixed.yaml
      │    enableServiceLinks: true
      │ -  nodeSelector:
      │ -    a: b
      │    preemptionPolicy: PreemptLowerPriority
      $ kubectl replace --force -f fixed.yaml
    "
  `);
});

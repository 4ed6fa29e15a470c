// Tests drills in a session, with a test-controlled clock.
import { beforeEach, describe, expect, it } from 'vitest';
import { formatDrillRound } from '#app/cli/text/drillText.ts';
import { plainTheme } from '#app/cli/text/outputStyle.ts';
import { readDrills, readLabs, readTutorials } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { renderNearMiss, renderVerdict } from '#app/ui/text/drillFeedback.ts';
import { describeSlip } from '#app/ui/text/slips.ts';
import { type Lab, loadDrills, worksOffline } from '#practice/labs/index.ts';
import { rankBySkills } from '#practice/progress/study/index.ts';
import { openPrompt } from '#practice/session/drills/accuracy/trial.ts';
import { planRound, planSprintRound } from '#practice/session/drills/rounds.ts';
import { Session, searchDrills } from '#practice/session/index.ts';
import { createMemorySessionStore, type MemorySessionStore } from '#practice/session/memoryStore.ts';
import { initialClusterState } from '../../labs/learner.ts';

let now = 0;
let store: MemorySessionStore;
let session: Session;

beforeEach(() => {
  now = Date.parse('2026-03-02T18:00:00Z');
  store = createMemorySessionStore([], initialClusterState, () => now, { drills: readDrills() });
  session = new Session(store);
});

/** Types a line that takes `seconds` to enter. */
function type(line: string, seconds = 4) {
  now += seconds * 1000;
  const effects = store.drillSlot.withCluster((cluster) => openPrompt(cluster)(line));
  return session.drills.ran(line, effects);
}

/** The names that the current goal shows as code. */
const namesInGoal = (): string[] => [...session.drills.view().goal.matchAll(/`(.*?)`/g)].map(([, name = '']) => name);
const offerOf = (id: string) => session.drills.offers().find((offer) => offer.id === id);

function solveUncordon(seconds: number) {
  return type(`k uncordon ${namesInGoal()[0]}`, seconds);
}

function giveUpAndContinue() {
  now += 1000;
  session.drills.giveUp();
  return session.drills.next();
}

it('ends once all checks pass, and reports the time, the keystrokes and personal bests', () => {
  expect(session.drills.start('uncordon')).toMatchObject({ id: 'dr-uncordon', n: 1, of: 1, elapsed: 0 });
  const [node] = namesInGoal();
  expect(type('kubectl get nodes')).toMatchObject({ phase: 'solving', missing: [] });
  const patch = `kubectl patch node ${node} -p '{"spec":{"unschedulable":false}}'`;
  expect(type(patch, 6).result).toEqual({
    drill: 'dr-uncordon',
    title: 'uncordon',
    done: true,
    time: 10_000,
    par: 9,
    keys: 18 + patch.length + 1,
    fewestKeys: 18,
    inPar: false,
    missed: false,
    isBest: false,
    solution: [{ text: `k uncordon ${node}`, marks: [[0, 10]] }],
    isShorter: true,
    tip: readDrills().find(({ id }) => id === 'dr-uncordon')?.tip,
  });
  expect(session.drills.next()).toBeUndefined();
  expect(session.drills.stop()).toMatchObject({ title: 'uncordon', results: [{ drill: 'dr-uncordon', done: true }] });
  expect(offerOf('dr-uncordon')).toMatchObject({ runs: 1, done: 1, best: 10_000, missed: false });

  session.drills.start('dr-uncordon');
  expect(solveUncordon(3).result).toMatchObject({ done: true, inPar: true, isBest: true });
});

it("judges a beginner's speed only once the drill has been solved", () => {
  const style = { width: 100, theme: plainTheme, translations: loadTranslations('en') };
  const solveSlowly = () => {
    session.drills.start('uncordon');
    return [renderVerdict(solveUncordon(60), style), offerOf('dr-uncordon')?.missed];
  };
  session.progress.setGoal({ experience: 'new' });

  expect(solveSlowly()).toEqual([['✓ 1:00'], false]);
  expect(solveSlowly()).toEqual([['✓ 1:00, too slow (target 9 s) · 18 keystrokes'], true]);
});

it('shows the shorter command if the user typed a longer one, but not after other extra keystrokes', () => {
  session.drills.start('uncordon');
  const command = `k uncordon ${namesInGoal()[0]}`;
  expect(type(`${command} -n default`).result?.solution).toEqual([{ text: command, marks: [] }]);
  session.drills.start('uncordon');
  type('k uncordon');
  expect(solveUncordon(1).result).not.toHaveProperty('solution');
});

it('shows the answer of a YAML drill as an editor step with a diff', () => {
  session.drills.start('edit-sidecar');
  const file = namesInGoal()[0]?.replace('~/', '');
  const diff = [
    '   - name: log',
    '     image: busybox:1.36',
    '     command: [sleep, 1d]',
    '+    restartPolicy: Always',
  ];
  expect(session.drills.giveUp().result?.solution).toEqual([
    { text: `vim ${file}`, marks: [], diff },
    { text: `k apply -f ${file}`, marks: [] },
  ]);
});

it('loads a drill without a tip, and rejects an edited file that the solution does not open', () => {
  const checks = [{ kind: 'absent', resource: 'pods', expect: 'no Pods' }];
  const drill = { id: 'dr-demo', par_seconds: 30, goal: 'Do it.', checks, solution: ['vim a.yaml'] };
  const load = (edited: object) =>
    loadDrills('labs/drills/pods.yaml', JSON.stringify({ group: 'pods', drills: [{ ...drill, edited }] }));
  expect(load({ 'a.yaml': 'a: 1' })).toHaveLength(1);
  expect(() => load({ 'b.yaml': 'a: 1' })).toThrow('the solution does not have the command "vim b.yaml"');
});

it('names the object that is wrong', { tags: ['nightly'] }, () => {
  session.drills.start('label-selector');
  const [namespace, label = ''] = namesInGoal();
  expect(type(`k delete po -n ${namespace} -l ${label} --now`).missing).toEqual([
    { expected: 'all other Pods kept', found: `Pod ${label.replace('app=', '')}-3 was deleted` },
  ]);
  session.drills.start('scale');
  const [name, space] = namesInGoal();
  expect(type(`k scale deploy ${name} -n ${space} --replicas=9`).missing).toMatchObject([
    { subject: `Deployment ${name} in namespace ${space}`, found: '9' },
  ]);
});

it('counts neither the time until the goal is shown nor the time spent reading a result', () => {
  session.drills.start('uncordon');
  session.drills.giveUp();
  now += 1000;
  session.drills.start('mixed');
  now += 2000;
  session.drills.startTimer();
  now += 1000;
  session.drills.startTimer();
  expect(solveUncordon(3)).toMatchObject({ elapsed: 4000, remaining: 296_000 });
  now += 600_000;
  expect(session.drills.view().remaining).toBe(296_000);
  expect(session.drills.next()).toMatchObject({ elapsed: 0, remaining: 296_000 });
});

describe('a mixed round', () => {
  it.each([1, 2, 3])('starts with the missed drills, and then alternates due and new ones (seed %d)', (seed) => {
    const offers = session.drills
      .offers()
      .map((offer, i) => (i < 20 ? { ...offer, runs: 1, missed: i === 0, isDue: i < 7 } : offer));
    const kinds = planRound('mixed', offers, seed).ids.map((id) => {
      const { missed, isDue, runs } = offers.find((offer) => offer.id === id) ?? {};
      return missed ? 'missed' : isDue ? 'due' : runs === 0 ? 'new' : 'done';
    });
    expect(kinds.slice(0, 15).join(' ')).toBe(`missed ${'due new '.repeat(6)}new new`);
    expect(kinds.slice(-14)).toEqual(['new', ...Array(13).fill('done')]);
  });

  it('has no lookup drills, even if they are missed or due', () => {
    const offers = session.drills.offers().map((offer, i) => ({ ...offer, runs: 1, missed: i % 2 === 0, isDue: true }));
    const lookups = planRound('lookup', offers, 1).ids;
    expect(lookups).toHaveLength(24);
    expect(planRound('mixed', offers, 1).ids.filter((id) => lookups.includes(id))).toEqual([]);
  });
});

it('says what is missing after a near miss, but not after a command that only reads', () => {
  session.drills.start('run-pod');
  const [pod, namespace] = namesInGoal();
  expect(type(`k run ${pod} --image=nginx:1.29`).missing).toEqual([
    { expected: `Pod ${pod} in namespace ${namespace}`, found: `Pod ${pod} is in namespace default` },
  ]);
  expect(type('k get pods').missing).toEqual([]);
  expect(type('k run --help').missing).toEqual([]);
  expect(type('k run other --image=nginx:1.29').missing).toEqual([]);
  expect(type(`k run other --image=nginx:1.29 -n ${namespace}`).missing).toHaveLength(1);
});

describe('giving up', () => {
  it('resets the cluster, and waits until the user has typed the solution', () => {
    session.drills.start('priorityclass');
    type(`k create pc ${namesInGoal()[0]} --value=1`);
    const { phase, result } = session.drills.giveUp();
    expect(phase).toBe('practicing');
    expect(type('k get pc').phase).toBe('practicing');
    expect(type(result?.solution?.[0]?.text ?? '')).toMatchObject({ phase: 'finished', isPracticed: true });
    expect(store.readProgress().drills).toMatchObject([{ drill: 'dr-priorityclass', done: false, time: 4000 }]);
  });

  it('a second time skips typing the solution', () => {
    session.drills.start('uncordon');
    session.drills.giveUp();
    expect(session.drills.giveUp()).toMatchObject({ phase: 'finished', isPracticed: false });
    expect(session.drills.summary().results).toHaveLength(1);
  });

  it('does not make a round longer than announced', () => {
    const { of = 0 } = session.drills.start('rbac');
    const positions = Array.from({ length: of }, () => giveUpAndContinue()).map((view) => view && [view.n, view.of]);
    expect(positions).toEqual([...Array.from({ length: of - 1 }, (_, index) => [index + 2, of]), undefined]);
  });

  it('repeats the drill once in a timed round, with new values, after three other drills', () => {
    const first = session.drills.start('mixed', 3);
    giveUpAndContinue();
    const [, , repeat] = [1, 2, 3].map(() => session.drills.next());
    expect(repeat).toMatchObject({ id: first.id, isRepeat: true, n: 5 });
    expect(repeat?.goal).not.toBe(first.goal);
  });

  it.each(['mixed', 'scheduling', 'missed'])('puts the drill first in the next round: %s', (name) => {
    session.drills.start('uncordon');
    giveUpAndContinue();
    expect(session.drills.stop().missed).toEqual(['dr-uncordon']);
    now += 1000;
    expect(session.drills.start(name, 1).id).toBe('dr-uncordon');
    solveUncordon(3);
    expect(offerOf('dr-uncordon')?.missed).toBe(false);
  });
});

it('retries only the drills that were missed in the given round', () => {
  session.drills.start('priorityclass');
  session.drills.giveUp();
  session.drills.start('uncordon');
  solveUncordon(30);
  expect(session.drills.retry(session.drills.stop())).toMatchObject({ id: 'dr-uncordon', of: 1 });
});

it('compares a round with the earlier rounds of the same name, and ignores runs from older versions', () => {
  store.changeProgress(({ drills }) => void drills.push({ drill: 'dr-uncordon', at: 1, done: true, time: 1, keys: 9 }));
  for (const seconds of [18, 9]) {
    session.drills.start('uncordon');
    solveUncordon(seconds);
  }
  expect(session.drills.stop()).toMatchObject({
    totals: { attempted: 1, done: 1, inPar: 1, speed: 100 },
    earlier: [{ attempted: 1, done: 1, inPar: 0, speed: 50 }],
  });
});

describe('an abandoned drill', () => {
  const drill = 'dr-uncordon';

  it('counts as a miss after any attempt, however the user left, and returns with new values', () => {
    const first = session.drills.start(drill);
    type('kubectl get nodes', 3);
    // Simulate a kill: the session gets no chance to clean up.
    session = new Session(store);
    const at = now - 3000;
    expect(store.readProgress().drills).toEqual([
      { drill, at, done: false, time: 3000, keys: 18, round: { name: drill, at } },
    ]);
    expect(offerOf(drill)).toMatchObject({ runs: 1, done: 0, missed: true });
    expect(session.drills.start(drill).goal).not.toBe(first.goal);
  });

  it('counts as one miss when the round ends during it', () => {
    session.drills.start('scheduling');
    giveUpAndContinue();
    type('kubectl get nodes');
    expect(session.drills.stop().missed).toEqual(['dr-label-node', 'dr-taint-node']);
    expect(store.readProgress().drills).toHaveLength(2);
  });

  it('is restored after a deletion that cannot be undone, but not after one that is a part of the answer', () => {
    const { goal } = session.drills.start('dr-label-selector');
    const [, namespace = ''] = /namespace `(\S+)`/.exec(goal) ?? [];
    const [, app = ''] = /app=([\w-]+)/.exec(goal) ?? [];
    const needsRestoreAfter = (pod: string): boolean => {
      type(`kubectl delete pod ${pod} -n ${namespace} --now`);
      return session.drills.needsRestore();
    };
    expect([needsRestoreAfter(`${app}-1`), needsRestoreAfter('sack')]).toEqual([false, true]);
    session.drills.restore();
    type(`kubectl delete pod ${app}-1 ${app}-2 -n ${namespace} --now`);
    expect(session.drills.view().result?.done).toBe(true);
  });

  it('is not recorded if it was only viewed', () => {
    session.drills.start(drill);
    expect(session.drills.stop().results).toEqual([]);
    expect(offerOf(drill)).toMatchObject({ runs: 0, missed: false });
  });
});

it('the seed determines the order of the due drills', () => {
  const offers = session.drills.offers().map((offer) => ({ ...offer, runs: 1, isDue: true }));
  const order = (seed: number) => planRound('mixed', offers, seed).ids;
  expect(order(3)).toEqual(order(3));
  expect(order(3)).not.toEqual(order(4));
});

it.each([1, 2])('new drills come in the order of the course (seed %d)', (seed) => {
  const { drills } = new Session({ ...store, tutorials: readTutorials });
  const taught = [
    ...new Set(
      readTutorials()
        .toSorted((a, b) => a.order - b.order)
        .flatMap((tutorial) => tutorial.drills),
    ),
  ];
  expect(drills.plan('mixed', seed).ids.slice(0, taught.length)).toEqual(taught);
  expect(drills.plan('scheduling', seed).ids.slice(0, 2)).toEqual(['dr-cordon-drain', 'dr-uncordon']);
});

it('a sprint with a chosen seed follows the same rules as any other', () => {
  const { drills } = new Session({ ...store, drills: readDrills });
  expect(drills.start('sprint', 451, true).id).toBe(planSprintRound(readDrills(), 451).ids[0]);
});

it('a chosen seed fixes the goal, however often the drill has run', () => {
  const goals = [1, 1, 2].map((seed) => {
    const { goal } = session.drills.start('create-deploy', seed, true);
    session.drills.giveUp();
    session.drills.stop();
    return goal;
  });

  expect(goals[1]).toBe(goals[0]);
  expect(goals[2]).not.toBe(goals[0]);
});

it('does not name the base host in a verdict', () => {
  session.drills.start('sa-token');
  const { missing } = type(`echo a.b.c > ${namesInGoal().at(-1)}`);

  expect(missing.map(({ subject }) => subject)).toEqual([undefined, undefined]);
});

it.each([true, false])('a drill with a hint returns as missed (solved: %s)', (done) => {
  session.drills.start('uncordon');
  session.drills.takeHint();
  if (done) solveUncordon(1);

  expect(session.drills.stop().missed).toEqual(['dr-uncordon']);
  expect(store.readProgress().drills).toMatchObject([{ done, firstTry: false }]);
  expect(session.drills.start('missed').id).toBe('dr-uncordon');
});

it('a mixed round lasts five minutes, even if a repeat is pending', () => {
  const first = session.drills.start('mixed', 3);
  expect(first).toMatchObject({ remaining: 300_000 });
  now += 298_000;
  expect(giveUpAndContinue()).toMatchObject({ remaining: 1000, n: 2 });
  now += 2000;
  expect(session.drills.next()).toBeUndefined();
});

it("only the user's first round waits before its timer starts", () => {
  session.drills.start('mixed', 3);
  now += 60_000;
  expect(session.drills.view()).toMatchObject({ isWaiting: true, elapsed: 0, remaining: 300_000 });
  session.drills.startTimer();
  now += 2000;
  expect(session.drills.view()).toMatchObject({ elapsed: 2000, remaining: 298_000 });
  expect(session.drills.view().isWaiting).toBeUndefined();
  giveUpAndContinue();
  expect(session.drills.start('uncordon').isWaiting).toBeUndefined();
});

it('reports an unknown or inactive drill in one line', () => {
  expect(() => session.drills.start('nope')).toThrow(
    'Unknown drill or group "nope". Run `cka-lab drill --list` to list the drills.',
  );
  expect(() => session.drills.start('missed')).toThrow(
    'You have no missed drills. Run `cka-lab drill` for a mixed round.',
  );
  expect(() => session.drills.ran('ls')).toThrow(
    'No drill is in progress. Run `cka-lab drill --list` to list the drills.',
  );
});

it('searches titles, goals and solutions', () => {
  const search = (query: string): string[] => searchDrills(session.drills.offers(), query).map(({ id }) => id);
  expect(search('Probe  yaml')).toEqual([
    'dr-generate-liveness-probe',
    'dr-generate-readiness-probe',
    'dr-edit-readiness-probe',
    'dr-edit-liveness-probe',
    'dr-vim-repair-paste',
  ]);
  expect(search('--ignore-daemonsets')).toEqual(['dr-cordon-drain']);
});

it('relates drills to a lab by its subject, not by a common verb', () => {
  const migration = readLabs().find(({ id }) => id === 'sn-ingress-to-gateway') as Lab;
  expect(rankBySkills(readDrills().filter(worksOffline), migration.skills ?? []).map(({ id }) => id)).toEqual([
    'dr-gateway-address',
    'dr-route-not-accepted',
    'dr-curl-resolve',
    'dr-route-weights',
    'dr-ingress',
    'dr-ingress-tls',
    'dr-ingress-default-class',
    'dr-curl-host',
  ]);
});

const readHomeFile = (name: string): string | undefined =>
  store.drillSlot.withCluster(({ state }) => state.base.files[`/home/candidate/${name}`]?.text);

it("keeps the user's draft when it shows the solution", () => {
  session.drills.start('dr-generate-emptydir');
  type('echo draft > p.yaml');
  session.drills.giveUp();

  expect(readHomeFile('p.yaml')).toBe('draft\n');
});

it("renames a draft that is in the solution's way", () => {
  session.drills.start('dr-lookup-kustomization');
  // Kustomize refuses a directory that also has the solution's kustomization.yaml.
  type('echo draft > kustomization.yml');
  session.drills.giveUp();

  expect(readHomeFile('kustomization.yml.draft')).toBe('draft\n');
  expect(readHomeFile('kustomization.yml')).toBeUndefined();
});

it('keeps the name of a directory when it renames the drafts', () => {
  session.drills.start('dr-lookup-kustomization');
  type('echo draft > kustomization.yml; mkdir notes; echo note > notes/a.txt');
  session.drills.giveUp();
  type('find notes* > found.txt');

  expect(readHomeFile('found.txt')).toBe('notes\nnotes/a.txt.draft\n');
});

it('does not correct a name to the one that Kustomize generates', () => {
  session.drills.start('dr-lookup-kustomization');
  const [, , name, literal] = namesInGoal();
  type(
    `echo '{resources: [pod.yaml], configMapGenerator: [{name: ${name}, literals: [${literal}]}]}' > kustomization.yaml`,
  );
  type('k apply -k .');

  const [slip] = session.drills.giveUp().result?.slips ?? [];
  expect(slip?.mistake).toEqual({ kind: 'value', subject: expect.any(String) });
});

it("restores a given file when it shows the solution, and keeps the user's version", () => {
  session.drills.start('dr-vim-substitute');
  const original = readHomeFile('deploy.yaml');
  type('sed -i s/sample/oops/g deploy.yaml; echo note > notes.txt');
  session.drills.giveUp();

  expect(['deploy.yaml', 'deploy.yaml.draft', 'notes.txt'].map(readHomeFile)).toEqual([
    original,
    original?.replaceAll('sample', 'oops'),
    'note\n',
  ]);
});

describe('the hint', () => {
  it('is gone, and costs nothing, once a wrong answer has shown the tip', () => {
    session.drills.start('dr-can-i-list');
    expect(type('k get sa -A')).toMatchObject({ hasHint: true });
    expect(type('k auth can-i --list > /opt/drill/out.txt')).toMatchObject({
      hasHint: false,
      tip: expect.stringContaining('system:serviceaccount:'),
    });
    expect(session.drills.takeHint()).toBeUndefined();
    expect(session.drills.giveUp().result?.isHinted).toBeUndefined();
  });

  it('remains after a wrong answer without the tip, until the solution is shown', () => {
    session.drills.start('dr-label-selector');
    expect(type(`k delete po sack -n ${namesInGoal()[0]}`)).toMatchObject({ hasHint: true, missing: [{}, {}] });
    expect(session.drills.giveUp()).toMatchObject({ hasHint: false });
  });
});

describe('the text', () => {
  const style = { theme: plainTheme, width: 120, translations: loadTranslations('en') };

  it.each([
    ['dr-label-selector', 'k delete po sack -n NAME', 'deleted'],
    ['dr-label-selector', 'k label po sack -n NAME a=b', undefined],
    ['dr-vim-substitute', 'rm deploy.yaml', 'deleted'],
    ['dr-dryrun-yaml', 'k run NAME --image=nginx', 'created'],
  ])('of a slip in %s says what "%s" did', (id, line, effect) => {
    session.drills.start(id);
    type(line.replace('NAME', namesInGoal()[0] ?? ''));
    const [slip] = store.readProgress().drills[0]?.slips ?? [];

    expect(slip && describeSlip(slip, style.translations).replace(/^.* was /, '')).toBe(
      `${effect ?? 'changed'}, although the task did not ask for it.`,
    );
  });

  it('finds no quotes in a port with a misspelled key', () => {
    session.drills.start('dr-vim-copy-lines');
    const view = type("printf '    - name: admin\\n      containerport: 3000\\n' >> $(ls *.yaml)");
    expect(renderNearMiss(view, style).join('\n')).toMatchInlineSnapshot(`
      "× Not yet. ~/lantern.yaml: Expected: the ports admin=3000 and http=80. Found: not set; spec.containers[0].ports[1] has
      the key containerport instead of containerPort.
        \`Gk\` goes to the first port, \`2yy\` copies it, and \`Gp\` pastes it at the end. \`ciw\` replaces the word under the cursor."
    `);
  });

  it('after a round of several drills has its totals', () => {
    session.drills.start('storage');
    giveUpAndContinue();
    giveUpAndContinue();
    expect(formatDrillRound(session.drills.stop(), style).replace(/dr-[\w-]+/g, 'ID')).toMatchInlineSnapshot(`
      "
      Storage: 0 of 5 done, 0 within target
      0 of 2 right the first time
      Missed: ID, ID
      These come first in the next round. To retry now, run \`cka-lab drill missed\`.
      "
    `);
  });

  it('after a single drill has no totals, and the solution only if the user has not seen it', () => {
    const finish = (givesUp: boolean): string => {
      session.drills.start('dr-uncordon');
      type(`k cordon controlplane`);
      if (givesUp) session.drills.giveUp();
      return formatDrillRound(session.drills.stop(), style).replace(/ {3,}/g, '  ');
    };
    expect(finish(false)).toMatchInlineSnapshot(`
      "
      × uncordon  skipped
        × k cordon controlplane
        ✓ k uncordon node02
        ^^^^^^^^^^^^^^^
      Missed: dr-uncordon
      These come first in the next round. To retry now, run \`cka-lab drill missed\`.
      "
    `);
    expect(finish(true)).toMatchInlineSnapshot(`
      "
      Missed: dr-uncordon
      These come first in the next round. To retry now, run \`cka-lab drill missed\`.
      "
    `);

    session.drills.start('uncordon');
    solveUncordon(1);
    expect(formatDrillRound(session.drills.stop(), style)).toBe('');
  });
});

// Proves that every tutorial step can be restored after damage and can be skipped, and that the user's other work in the
// sandbox survives both. Each case starts from a copy of one walk through the tutorial.
import { expect } from 'vitest';
import { readTutorials } from '#app/content/labs.ts';
import { copyClusterState } from '#cluster/copy.ts';
import type { ClusterState } from '#cluster/index.ts';
import { isObjectCheck } from '#practice/labs/checks/object.ts';
import { commandsOf, type Tutorial, type TutorialStep } from '#practice/labs/index.ts';
import type { UserProgress } from '#practice/progress/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import { Session } from '#practice/session/index.ts';
import { readingTimeMs, typeCommand } from '#practice/session/labs/tutorialReplay.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { createTerminal } from '#practice/terminal/scripts/userScript.ts';
import { currentRelease } from '#releases/index.ts';
import type { Property } from '../../explore/property.ts';
import { initialClusterState } from './learner.ts';

interface Snapshot {
  state: ClusterState;
  progress: UserProgress;
}

/** A user in a tutorial, at its start or at a snapshot. */
function createUser(lab: Tutorial, snapshot?: Snapshot) {
  const createCluster = (profile: Tutorial['profile'], release = currentRelease) =>
    initialClusterState(profile, release);
  const store = createMemorySessionStore([], createCluster, () => 5000, { tutorials: [lab] });
  const session = new Session(store);
  const { tutorial } = session;
  if (snapshot) {
    store.enter(copyClusterState(snapshot.state));
    store.changeProgress((draft) => Object.assign(draft, structuredClone(snapshot.progress)));
  } else tutorial.enter(lab.id);
  const wait = (milliseconds = readingTimeMs): void =>
    store.withCluster((cluster) => {
      cluster.advance(cluster.now + milliseconds);
      tutorial.recheck(cluster);
    });
  const type = (step: TutorialStep, ...lines: string[]): string =>
    store.withCluster((cluster) => {
      const terminal = createTerminal(cluster, session.terminal());
      const commands = lines.map((line) => typeCommand(cluster, terminal, step, line));
      session.saveTerminal(terminal.state);
      for (const command of commands) tutorial.recordCommand(command);
      return commands.map(({ line, output }) => `$ ${line}\n${output}`).join('');
    });
  return {
    tutorial,
    type,
    wait,
    /** Runs a script as root, outside the user's terminal. */
    run: (host: string, script: string): string =>
      store.withCluster((cluster) => createLabWorld(cluster).shell(host, script).stdout),
    save: (): Snapshot => ({
      state: store.withCluster(({ state }) => copyClusterState(state)),
      progress: store.readProgress(),
    }),
    /** Types the answer of a step that must be open and incomplete. */
    solve(step: TutorialStep): void {
      const { steps } = tutorial.current();
      expect([lab.steps[steps.page - 1]?.id, steps.done]).toEqual([step.id, undefined]);
      wait();
      const lines = commandsOf(step.solution);
      // A background job ends with its terminal, so an answer that starts one is typed in one terminal.
      const groups = lines.some((line) => line.endsWith('&')) ? [lines] : lines.map((line) => [line]);
      const transcript = groups.map((group) => {
        const text = type(step, ...group);
        wait();
        return text;
      });
      if (step.skip && tutorial.current().status.kind === 'waiting') wait(step.skip * 1000);
      expect(tutorial.current().status.kind, `${step.id}\n${transcript.join('')}`).toBe('done');
    },
  };
}

type User = ReturnType<typeof createUser>;

let latestWalk: { lab: Tutorial; user: User; starts: Snapshot[] } | undefined;

/** Returns a user at the start of a step. The walk continues only as far as a test needs. */
function createUserAt(lab: Tutorial, index: number): User {
  if (latestWalk?.lab !== lab) {
    const user = createUser(lab);
    latestWalk = { lab, user, starts: [user.save()] };
  }
  const { user, starts } = latestWalk;
  for (const step of lab.steps.slice(starts.length - 1, index)) {
    user.solve(step);
    user.tutorial.move(1);
    starts.push(user.save());
  }
  return createUser(lab, starts[index]);
}

/** Changes the first name that follows a kubectl verb and its type, or else the last word. */
const withWrongName = (line: string): string =>
  line.replace(/^(kubectl (?:run|(?:create secret|create|expose|delete|scale|label|taint) \S+) \w[\w-]*)|\w$/, '$&x');

/** Runs the step's commands with a wrong name, corrupts its files, and deletes its objects. */
function damage(user: User, lab: Tutorial, step: TutorialStep): void {
  for (const line of commandsOf(step.solution)) user.type(step, withWrongName(line));
  const paths = step.solution?.match(/[\w./-]+\.(yaml|toml|conf|list|crt|key|db)\b/g) ?? [];
  for (const path of new Set(paths)) user.type(step, `echo 'a: [' | sudo tee ${path}`);
  const reached = lab.steps.slice(0, lab.steps.indexOf(step) + 1);
  const deletions = reached.flatMap(({ checks, given = [] }) => [
    ...checks
      .filter(isObjectCheck)
      .flatMap(({ resource, name, namespace = 'default' }) =>
        name && resource !== 'nodes' ? [`${resource} ${name} -n ${namespace}`] : [],
      ),
    ...given.map((path) => `-f ${path}`),
  ]);
  for (const target of new Set(deletions)) user.type(step, `kubectl delete ${target} --wait=false`);
  user.type(step, 'cd /tmp');
  user.wait();
}

const ownWork = `kubectl run my-pod --image=nginx; kubectl create deployment my-app --image=nginx
kubectl create configmap my-settings; kubectl create namespace my-space; kubectl label node node01 my=label
mkdir -p /home/candidate/tutorial; echo notes | tee /home/candidate/my-notes /home/candidate/tutorial/my-notes`;

const readOwnWork = (user: User): string[] =>
  user
    .run(
      'base',
      `kubectl get pod/my-pod deployment/my-app cm/my-settings ns/my-space --no-headers -o custom-columns=:metadata.uid,:metadata.deletionTimestamp
      kubectl get nodes -l my=label -o name; cat /home/candidate/my-notes /home/candidate/tutorial/my-notes`,
    )
    .trimEnd()
    .split('\n');

function expectOwnWorkToSurvive(user: User, lab: Tutorial, action: () => boolean): void {
  if (lab.hasOwnCluster) {
    expect(action()).toBe(true);
    return;
  }
  user.run('base', ownWork);
  const before = readOwnWork(user);
  expect(before).toHaveLength(7);
  expect([action(), readOwnWork(user)]).toEqual([true, before]);
  // A Pod without a controller would block the user's own `kubectl drain`.
  user.run('base', 'kubectl delete pod my-pod --force');
}

export const tutorialRecovery: Property = {
  name: 'tutorial-recovery',
  seconds: 4,
  listSubjects: () => readTutorials().flatMap(({ id, steps }) => steps.map((step) => `${id}/${step.id}`)),
  examples: [
    ['pods/update', 0],
    ['node/static', 0],
    ['repair/exited', 0],
  ],
  ignoresSeed: true,
  run(subject) {
    const [id, stepId] = subject.split('/');
    const lab = readTutorials().find((each) => each.id === id)!;
    const index = lab.steps.findIndex((each) => each.id === stepId);
    const step = lab.steps[index]!;
    const next = lab.steps[index + 1];

    const restoring = createUserAt(lab, index);
    damage(restoring, lab, step);
    expectOwnWorkToSurvive(restoring, lab, () => restoring.tutorial.restoreStep());
    restoring.solve(step);

    const skipping = createUserAt(lab, index);
    expectOwnWorkToSurvive(skipping, lab, () => skipping.tutorial.skipStep());
    if (next) skipping.solve(next);
    else expect([skipping.tutorial.current().status.kind, skipping.tutorial.repairs()]).toEqual(['done', []]);
  },
};

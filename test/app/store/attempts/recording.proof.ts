// Tests the recording, review and retry of attempts, with real terminals on a lab home.
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { withLease } from '#app/cluster/lease.ts';
import { kubectl } from '#app/run/kubectl.ts';
import { decodeLine, encodeLine, maxJournalSize } from '#app/store/attempts/journal.ts';
import { recordClientWrites } from '#app/store/attempts/stepRecorder.ts';
import { currentSaveFormat } from '#app/store/format.ts';
import { AttemptFixture } from './fixture.ts';

const patiently = { timeout: 60_000 };
const solve = 'k create cm offers -n shop';

function startLab(): AttemptFixture {
  const user = new AttemptFixture();
  user.session.start('wl-offers');
  return user;
}

const minutesOf = (milliseconds: number): number => Math.round(milliseconds / 60_000);

it('reviews an attempt in progress and after it, and retries it as practice', { tags: ['nightly'] }, async () => {
  const user = startLab();
  const { session } = user;
  await user.type('# not a command', 'k get cm prices', 'k get cm prices -n shop', 'k create cm offers');
  user.wait(3 * 3600);
  await user.type(solve);
  user.wait(300);
  await user.type('cd /tmp; name=prices', 'k delete cm $name -n shop');
  const commands = [
    'k get cm prices: 1, 0',
    'k get cm prices -n shop: 0, 0',
    'k create cm offers: 0, 0',
    `${solve}: 0, 70 +offers`,
    'cd /tmp; name=prices: 0, 70',
    'k delete cm $name -n shop: 0, 50 -prices',
  ];
  const slipsOf = () => user.review('1').slips.map(({ kind, command }) => `${kind} ${command}`);
  expect(user.summarize()).toEqual(commands);
  expect(user.review()).toMatchObject({ inProgress: true, points: 50, solution: null });
  expect(slipsOf()).toEqual(['namespace 1', 'namespace 3']);

  session.check();
  session.stop();
  const { checks, time, solution } = user.review();
  expect(user.summarize()).toEqual(commands);
  expect(slipsOf()).toEqual(['namespace 1', 'namespace 3']);
  expect(checks.map(({ outcome, command }) => [outcome, command])).toEqual([
    ['passed', 4],
    ['never reached', null],
    ['broken', 6],
  ]);
  // The three hours were time away, and not a pause in the work.
  expect([minutesOf(time.longestPause?.duration ?? 0), time.longestPause?.before]).toEqual([5, 5]);
  expect(solution).toContain('kubectl create configmap offers');
  expect([...session.reviews.review(1)]).toEqual([]);

  const progress = session.progress.view();
  session.reviews.retry(1, 6);
  const earlier = ['k get cm prices', 'k get cm prices -n shop', 'k create cm offers', solve, 'cd /tmp; name=prices'];
  expect(session.terminal()).toMatchObject({
    shells: [{ history: earlier }],
    screen: `These commands have already run. Their output was not recorded.\n${earlier.map((line, i) => `  ${i + 1}  base  ${line}\n`).join('')}\n`,
  });
  expect(await user.type('pwd; k get cm $name offers -n shop -o name', 'echo done > ~/answer.txt')).toBe(
    '/tmp\nconfigmap/prices\nconfigmap/offers\n',
  );
  session.hint();
  session.solution();
  expect(session.check().points).toBe(100);
  expect(session.opened().solved).toBe(true);
  expect(session.progress.view()).toEqual(progress);
  expect(user.review()).toMatchObject({ id: 2, retryOf: { attempt: 1, command: 6 }, points: 100 });
  expect(user.review().requests.map(({ kind, command }) => `${kind} ${command}`)).toEqual([
    'hint 2',
    'solution 2',
    'check 2',
  ]);
  expect([user.review('1').number, user.review().number]).toEqual([1, undefined]);
  expect(() => session.reviews.retry(1, 7)).toThrow('Command 7 not found. Attempt 1 has commands 1 to 6.');
});

it('orders the saves of an editor among the commands of another terminal', { tags: ['nightly'] }, async () => {
  const user = startLab();
  const { terminal } = user;
  terminal.install('vi', 'echo draft > "$1"; hold; echo done > "$1"');
  const editing = terminal.start('vi answer.txt', user.openShell());
  await expect.poll(() => user.summarize().length, patiently).toBe(2);
  await user.type(solve);
  user.wait(120);
  terminal.release();
  await editing.done;
  expect(user.summarize()).toEqual([
    'vi answer.txt: 0, 0',
    '(save) /home/candidate/answer.txt: null, 0',
    `${solve}: 0, 70 +offers`,
    '(save) /home/candidate/answer.txt: null, 100 +answer',
  ]);
  expect(minutesOf(user.review().time.editor)).toBe(2);
  user.session.reviews.retry(1, 4);
  expect(await user.type('cat answer.txt')).toBe('draft\n');
  user.session.reviews.retry(1, 1);
  expect(await user.type('ls')).toBe('');
});

it('records kubectl edit as one command, and suggests the imperative one', { tags: ['nightly'] }, async () => {
  const user = startLab();
  user.terminal.install('vi', 'sed "s/^  replicas: 0/  replicas: 1/" "$1" > "$OUT/new"; cat "$OUT/new" > "$1"');
  await user.type('k create deploy web --image=nginx --replicas=0 -n shop', 'k edit deploy web -n shop');
  const { commands, shorter } = user.review();
  expect(commands.map(({ kind, changed }) => [kind, changed])).toEqual([
    ['command', true],
    ['command', true],
  ]);
  expect(shorter).toEqual([{ command: 2, line: 'k scale deploy web --replicas=1 -n shop', drill: 'dr-scale' }]);
});

it('separates the changes of background jobs, and records Ctrl-C', { tags: ['nightly'] }, async () => {
  const user = startLab();
  const shell = user.openShell();
  const job = `(sleep 600; ${solve}) &`;
  await user.terminal.start(job, shell).done;
  const watch = user.terminal.start('k get cm -n shop -w', shell);
  await expect.poll(watch.output, patiently).toContain('prices');
  user.wait(600);
  await expect.poll(watch.output, patiently).toContain('offers');
  watch.child.interrupt();
  await watch.done;
  expect(user.summarize()).toEqual([`${job}: 0, 0`, 'k get cm -n shop -w: 130, 0', '(background) : null, 70 +offers']);
  expect(user.review().slips).toEqual([]);
});

it("records the user's own kubectl with its files, and no path of the computer", async () => {
  const user = startLab();
  const directory = user.session.opened().directory;
  vi.stubEnv('CKA_LAB_HOME', user.home);
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(directory);
  onTestFinished(() => cwd.mockRestore());
  const write = (path: string, text: string): string => {
    writeFileSync(path, text);
    utimesSync(path, Date.now() / 1000, Date.now() / 1000);
    return path;
  };
  const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: offers, namespace: shop}\n';
  const quietly = ['-o', 'jsonpath={.none}'];
  kubectl(['apply', '-f', write(join(user.terminal.folder, 'elsewhere.yaml'), manifest), ...quietly]);
  user.wait(60);
  write(join(directory, 'answer.txt'), 'done\n');
  kubectl(['get', `--filename=${write(join(directory, 'offers.yaml'), manifest)}`, ...quietly]);
  // The shell empties the target of a redirection before the command starts.
  write(join(directory, 'answer.txt'), '');
  kubectl(['get', 'ns', ...quietly]);
  write(join(directory, 'answer.txt'), 'wrong\n');
  expect(user.summarize()).toEqual([
    "kubectl apply -f …/elsewhere.yaml -o 'jsonpath={.none}': 0, 70 +offers",
    '(files) answer.txt: null, 100 +answer',
    "kubectl get --filename=./offers.yaml -o 'jsonpath={.none}': 0, 100",
    "kubectl get ns -o 'jsonpath={.none}': 0, 70 -answer",
  ]);
  expect(user.review().commands[0]?.inputs).toEqual([{ name: '…/elsewhere.yaml', text: manifest }]);
  expect(readFileSync(join(user.home, 'attempts/1/journal'), 'utf8')).not.toContain(user.terminal.folder);
  expect(user.session.reviews.addDiagnosis(user.session.check()).diagnosis?.command).toBe(4);
  user.session.reviews.retry(1, 4);
  expect(readdirSync(directory).map((name) => readFileSync(join(directory, name), 'utf8'))).toEqual([
    'done\n',
    manifest,
  ]);
});

it('reviews exam tasks only after the exam, without other tasks or late commands', { tags: ['nightly'] }, async () => {
  const user = new AttemptFixture();
  const { exam, reviews } = user.session;
  exam.start('mock-x');
  const [host] = exam.open(1).hosts;
  await user.type('k get cm', `ssh ${host}`, 'k get cm');
  expect(() => reviews.resolve()).toThrow('Reviews are not available during an exam.');
  expect(() => reviews.retry(1, 1)).toThrow('Reviews are not available during an exam.');
  user.wait(60);
  exam.open(2);
  user.wait(240);
  exam.open(1);
  await user.type(`ssh ${host}`, solve, 'k get cm -n shop');
  user.wait(600);
  await user.type('echo done > answer.txt');
  const { startedAt, tasks } = exam.finish();
  const id = reviews.findExamTask(startedAt, 1) as number;
  const { points, time, slips, commands } = user.review(String(id));
  expect([points, tasks[0]?.points, minutesOf(time.total), commands.length]).toEqual([70, 70, 6, 6]);
  expect(slips).toEqual([{ kind: 'host', command: 1, message: `It failed on base, and then worked on ${host}.` }]);
  reviews.retry(id, 6);
  expect(await user.type('hostname; echo done > answer.txt')).toBe(`${host}\n`);
  expect(user.session.check().points).toBe(100);
});

it('counts going back as no repair in an attempt before the test, or once the record of the test is gone', async () => {
  const user = startLab();
  const { session } = user;
  await user.type('k get cm');
  session.stop();
  user.wait(60);
  session.startTest('wl-offers');
  await user.type('k get cm');
  session.submit();

  session.reviews.retry(1, 1);
  expect(session.opened().kind).toBe('retry');

  session.reviews.retry(2, 1);
  await user.type('k get cm');
  expect(session.opened().kind).toBe('retriedTest');

  rmSync(join(user.home, 'attempts/2'), { recursive: true });
  session.reviews.retry(session.reviews.resolve(undefined), 1);
  expect(session.opened().kind).toBe('retry');
});

it('records the exec request of an API client, but not its reads', async () => {
  const user = startLab();
  await user.type('k run box --image=busybox -- sleep 600');
  user.wait(30);

  const lease = user.terminal.openLease();
  const credential = { kind: 'component', user: 'admin', groups: ['system:masters'] } as const;
  const path = '/api/v1/namespaces/default/pods/box';
  withLease(lease, () => {
    const client = recordClientWrites(lease, lease.cluster.transport!);
    client.request({ method: 'GET', path, credential });
    client.request({
      method: 'GET',
      path: `${path}/exec`,
      query: { command: ['touch', '/tmp/a'], stdout: 'true' },
      credential,
    });
  });

  expect(user.summarize().slice(1)).toEqual([`(client) GET ${path}/exec: null, 0`]);
});

it('reviews the other commands if a line of the journal was cut', async () => {
  const user = startLab();
  await user.type('k get cm');
  const cut = encodeLine({ type: 'check', at: 0 }).slice(0, 20);
  appendFileSync(join(user.home, 'attempts/1/journal'), cut);
  await user.type(solve);
  expect(user.summarize()).toEqual(['k get cm: 0, 0', `${solve}: 0, 70 +offers`]);
  expect(user.review().notices).toEqual(['The record is incomplete, so some commands may be missing.']);
});

it('records an attempt although an old record is a plain file', () => {
  const user = startLab();
  writeFileSync(join(user.home, 'attempts/9'), '');
  user.session.reset();
  expect(user.session.reviews.findCurrent()).toBe(10);
});

it('reports damaged, foreign and full records, and never fails a command', { tags: ['nightly'] }, async () => {
  const user = startLab();
  const { session } = user;
  const pathOf = (name: string): string => join(user.home, 'attempts/1', name);
  const withFile = (name: string, change: (text: string) => string, test: () => void): void => {
    const text = readFileSync(pathOf(name), 'latin1');
    writeFileSync(pathOf(name), change(text), 'latin1');
    test();
    writeFileSync(pathOf(name), text, 'latin1');
  };
  const withHeader = (more: object, test: () => void): void =>
    withFile('header', (text) => encodeLine({ ...decodeLine<object>(text), ...more }), test);
  await user.type(solve);
  session.start('wl-offers-2');
  const damage = (text: string): string => `${text.slice(0, 30)}?${text.slice(31)}`;
  for (const name of ['header', 'setup', 'journal'])
    withFile(name, name === 'journal' ? () => 'nonsense\n' : damage, () =>
      expect(() => user.review('1')).toThrow(
        `The record of attempt 1 is damaged (cannot read its ${name}). Run \`cka-lab review delete 1\` to delete it.`,
      ),
    );
  withFile('states', damage, () =>
    expect(user.review('1')).toMatchObject({ points: null, notices: [expect.stringMatching(/^Some states/)] }),
  );
  withHeader({ format: 2 }, () => expect(() => user.review('1')).toThrow('recorded by a newer version of cka-lab'));
  const otherRelease = { by: { format: currentSaveFormat + 1, version: '9.0.0' } };
  withHeader(otherRelease, () => {
    expect(user.summarize('1')).toEqual([`${solve}: 0, null`]);
    expect(user.review('1').notices).toEqual([expect.stringMatching(/^Another version/)]);
    expect(() => session.reviews.retry(1, 1)).toThrow('Cannot retry attempt 1, because another version');
  });
  expect(user.summarize('1')).toEqual([`${solve}: 0, 70 +offers`]);
  withHeader(otherRelease, () => expect(user.review('1').points).toBe(70));
  const filler = encodeLine({ type: 'check', at: 0, padding: ' '.repeat(maxJournalSize) });
  withFile(
    'journal',
    (text) => filler + text,
    () => expect(user.review('1')).toMatchObject({ points: null, notices: [expect.stringMatching(/size limit/)] }),
  );

  session.reviews.remove(2);
  expect(await user.type(solve)).toBe('configmap/offers created\n');
  expect([session.reviews.findCurrent(), existsSync(join(user.home, 'attempts/2'))]).toEqual([undefined, false]);
  for (let id = 3; id <= 201; id++) mkdirSync(join(user.home, 'attempts', String(id)));
  session.reset();
  const ids = session.reviews.list().map(({ id }) => id);
  expect([ids.length, ids[0], ids.at(-1)]).toEqual([200, 3, 202]);
});

it('shows the recorded score of a test that earlier rules have graded', async () => {
  const user = startLab();
  await user.type(solve);
  const { store } = user;
  const id = store.readProgress().opened?.attempt ?? 0;
  store.attempts?.append(id, { type: 'check', score: { mode: 'test', points: 94, results: [] } });

  expect(user.review()).toMatchObject({
    points: 94,
    commands: [{ points: 70 }],
    notices: ["This is the recorded score. The commands and checks below are scored by today's rules."],
  });
  user.wait(1);
  await user.type('k delete cm offers -n shop');
  expect(user.review()).toMatchObject({ points: 0, notices: [] });
});

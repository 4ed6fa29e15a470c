// Tests the command-line conventions of the built program: help, version, status, short forms and completion.
// @module-tag nightly
import { spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { getLab } from '../../practice/labs/labText.ts';
import { node, programs, shippedPackageDir } from '../../shipped/package.ts';

const home = mkdtempSync(join(tmpdir(), 'conventions-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

/** Returns stdout, then stderr prefixed with `2> `, then a nonzero exit status. */
function run(line: string): string {
  const { stdout, stderr, status } = spawnSync(node, [programs['cka-lab'], ...line.split(' ')], {
    cwd: home,
    env: { ...process.env, CKA_LAB_HOME: home, HOME: home, NO_COLOR: '1', CKA_LAB_SHELL: 'test' },
    encoding: 'utf8',
  });
  return stdout + stderr.replace(/^(?=.*\n)/gm, '2> ') + (status === 0 ? '' : `=> ${status}\n`);
}

const complete = (line: string): string => run(`__completeNoDesc ${line}`).trim().replaceAll('\n', ' ');

it.each([
  ['list', 'list', 'labs'],
  ['get pods', 'get', 'kubectl get'],
  ['exam a', 'a', 'exam start a'],
])('names the likely command for `%s`', (line, word, likely) => {
  expect(run(line)).toBe(`2> error: unknown command '${word}'\n2> (Did you mean \`cka-lab ${likely}\`?)\n=> 1\n`);
});

describe('help', () => {
  const listDescribed = (text: string): string[] =>
    text.slice(0, text.indexOf('Examples:')).match(/(?<=^ {2})[a-z]+/gm) ?? [];
  const overview = run('help --all');
  const names = listDescribed(overview);
  const guide = realpathSync(join(shippedPackageDir, 'docs', 'guide.md'));
  const listLongLines = (text: string): string[] =>
    text.split('\n').filter((line) => line.length > 80 && !line.includes(guide));

  it('prints the path of the installed guide', () => {
    expect(overview.split('\n\n').at(-2)).toBe(`Manual:\n  ${guide}`);
  });

  const aliases = 'readiness next report open drills incident'.split(' ');

  it('describes 19 commands, and names the aliases only in the last line of the full help', () => {
    const brief = run('--help');
    expect(run('help')).toBe(brief);
    expect(listDescribed(brief).join(' ')).toBe(
      'labs start check why hint solution reset test submit drill exam progress plan docs sandbox tutorial shell kubectl ssh',
    );
    expect(listLongLines(brief)).toEqual([]);
    expect(overview.trimEnd().split('\n').at(-1)).toBe(`Aliases: ${aliases.join(' ')}`);
    expect(names.filter((name) => aliases.includes(name))).toEqual([]);
  });

  it('lists the commands in sections, followed by examples', () => {
    expect(overview.match(/^\S.*:$/gm)).toEqual([
      'Options:',
      'Labs:',
      'Tests, drills, and exams:',
      'Progress and learning:',
      'Open the app:',
      'Work with the cluster:',
      'Other commands:',
      'Examples:',
      'Manual:',
    ]);
    expect(listLongLines(overview)).toEqual([]);
  });

  // kubectl and helm print their own help for --help.
  const ownCommands = names.filter((name) => !['kubectl', 'helm'].includes(name));
  it.each([...new Set([...ownCommands, ...aliases, 'ssh', 'scp', 'exam start'])])('help %s', (name) => {
    const text = run(`help ${name}`);
    expect(text).toMatch(new RegExp(`^Usage: cka-lab ${name}\\b`));
    expect(run(`${name} --help`)).toBe(text);
  });

  it('leaves --help after the host to the remote command', () => {
    expect(run('ssh -q node01 echo --help')).toBe('--help\n');
  });

  it('rejects an unknown topic', () => {
    expect(run('help exam strt')).toBe("2> error: unknown command 'strt'\n2> (Did you mean start?)\n=> 1\n");
  });

  it('completes the listed commands and the aliases', () => {
    expect(complete('').split(' ').sort()).toEqual([...names, ...aliases, ':4'].sort());
  });
});

it('version prints the same as --version', () => {
  expect(run('version')).toMatch(/^\d+\.\d+\.\d+\S*\n$/);
  expect(run('version')).toBe(run('--version'));
});

it.each([
  ['--lang ko sandb', 'sandbox :4'],
  ['--lang ', 'en ko :4'],
  ['help exam fi', 'finish :4'],
  ['start --kubeconfig ', ':0'],
  ['start ./qu', ':0'],
  ['play qu', ':0'],
  ['start --context x ca-rbac-sa-d', 'ca-rbac-sa-deployer :4'],
  ['start ca-rbac-sa-deployer ', ':4'],
  ['exam start --practice ra', 'random :4'],
  ['exam start random --domain=st', 'storage :4'],
  ['cluster new --profile so', 'solo :4'],
  ['drill dr-uncor', 'dr-uncordon :4'],
  ['docs network-pol', 'network-policies :4'],
  ['status --', '--json --help :4'],
  ['completion ', 'bash zsh fish :4'],
  ['helm versi', 'version :4 2> Completion ended with directive: ShellCompDirectiveNoFileComp'],
  ['constructor x --y=', ':4'],
])('completes "%s"', (line, expected) => {
  expect(complete(line)).toBe(expected);
});

describe('labs', () => {
  const ids = (line: string): string[] => JSON.parse(run(`labs --json ${line}`)).map(({ id }: { id: string }) => id);

  it('filters by topic, difficulty and state, and counts the matches', () => {
    const matches = ids('netpol --level easy --state new');
    expect(matches).toContain('sn-netpol-single-port');
    expect(matches.filter((id) => getLab(id).difficulty !== 1)).toEqual([]);
    const screen = run('labs netpol --level easy');
    expect(screen).toMatch(/^Services & Networking\n {2}LAB .*\n(.+\n)* {2}sn-netpol-single-port .* easy /m);
    expect(screen.split('\n').slice(-4)).toEqual([
      '',
      expect.stringMatching(`^${matches.length} of \\d+ labs match(es)? "netpol", level easy\\.$`),
      'For new, timed tasks on NetworkPolicies for ingress and NetworkPolicies for egress, run `cka-lab exam start netpol`.',
      '',
    ]);
  });

  it('reports that nothing matches', () => {
    expect(run('labs zeppelin')).toBe('No lab matches "zeppelin".\nRun `cka-lab labs` to list all labs.\n=> 1\n');
    expect(ids('zeppelin')).toEqual([]);
  });
});

describe('status and the short forms', () => {
  it('status succeeds when nothing is in progress', () => {
    expect(run('status')).toBe(
      'No lab or exam is in progress. You are on the sandbox cluster.\nRun `cka-lab start` to start the recommended lab.\n',
    );
    expect(JSON.parse(run('status --json'))).toEqual({ mode: 'sandbox', lab: null, exam: null });
  });

  it.each(['open', 'sandbox', 'tutorial'])('%s requires a terminal', (name) => {
    expect(run(name)).toBe(`2> cka-lab ${name} requires an interactive terminal\n=> 1\n`);
  });

  it('tutorial lists and completes the tutorials, and rejects an unknown one', () => {
    // The widths of the columns depend on the other tutorials.
    expect(run('tutorial list').replaceAll(/ {2,}/g, '  ').split('\n').slice(0, 3)).toEqual([
      'TUTORIAL  TITLE  MIN  STATUS',
      'first  How Kubernetes works  10',
      'inspect  Inspect a cluster  15',
    ]);
    expect(JSON.parse(run('tutorial list --json'))[4]).toEqual({
      id: 'deployments',
      title: 'Deployments',
      summary: 'Keep several replicas running, scale them, roll out a new version, and roll back a bad one.',
      minutes: 15,
      skills: ['deployments', 'rollouts', 'probes'],
      drills: [
        'dr-create-deploy',
        'dr-scale',
        'dr-set-image',
        'dr-edit-readiness-probe',
        'dr-generate-readiness-probe',
      ],
      lab: expect.stringMatching(/^gen-workloads-1-\d+$/),
      steps: 14,
      state: 'new',
      skipped: false,
      step: null,
      finishedAt: null,
    });
    expect(complete('tutorial s')).toBe('services scheduling storage storage-classes :4');
    expect(run('tutorial pod')).toBe(
      '2> cka-lab: Unknown tutorial "pod". Did you mean pods? Run `cka-lab tutorial list` to list the tutorials.\n=> 1\n',
    );
  });

  it('start without a name starts the recommended lab, but does not discard work', () => {
    const { id, title, domain, competency, difficulty, minutes, hints } = getLab(run('next').split(' ')[0] as string);
    expect(run('start').split('\n')[0]).toBe(`Recommended lab: ${id}`);
    const directory = join(home, 'work', id);
    expect(JSON.parse(run('status --json'))).toEqual({
      mode: 'lab',
      lab: {
        ...{ id, title, domain, competency, difficulty, minutes, directory },
        ...{ mode: 'practice', solved: false, time: expect.any(Number), hintsShown: 0, realCluster: false },
      },
      exam: null,
    });
    expect(
      run('status')
        .replace(/\d:\d\d \(/, '0:00 (')
        .replace(/(Directory: +).*/, '$1DIR'),
    ).toBe(`Lab:        ${id} (${title})
State:      in progress
Time:       0:00 (target ${minutes}:00)
Hints:      0 of ${hints.length} shown
Directory:  DIR

Run \`cka-lab task\` to show the task, or \`cka-lab check\` to check your work.
`);
    expect(run('start')).toBe(
      `2> cka-lab: The lab ${id} is in progress. Run \`cka-lab task\` to show its task, or \`cka-lab start next\` to discard your work and start the recommended lab.\n=> 1\n`,
    );
    expect(run('start next')).toContain(`Your work in the previous lab, ${id}, was discarded.\n`);
  });

  it('exam start a starts mock-a, during which the sandbox is unavailable', () => {
    run('start gen-rbac-1-1');
    expect(run('exam start a')).toMatch(
      /^Your work in the previous lab, gen-rbac-1-1, was discarded\.\n.*\nRun `cka-lab exam finish` when you are done, or `cka-lab exam cancel` to leave before you attempt a task\.\n$/s,
    );
    expect(JSON.parse(run('status --json'))).toMatchObject({
      mode: 'exam',
      lab: null,
      exam: { id: 'mock-a', state: 'running', practice: false, done: 0, currentTask: null },
    });
    expect(run('status')).toMatch(/^Exam: {3}mock-a \(.*\)\nTime: {3}[\d:]+ left\nTasks: {2}0 of \d+ answered\n\n/);
    expect(run('sandbox')).toBe(
      '2> cka-lab: The sandbox is not available during an exam. Run `cka-lab` to continue the exam, or `cka-lab exam finish` to finish it.\n=> 1\n',
    );
  });
});

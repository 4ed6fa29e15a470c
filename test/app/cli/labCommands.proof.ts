// End-to-end tests of cka-lab commands. Each runs the built program in a separate process and compares the full output.
// @module-tag nightly
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { inEnglish, plainTheme } from '#app/cli/text/outputStyle.ts';
import { docsLinkLines } from '#app/ui/text/task.ts';
import {
  collapseWhitespace,
  getLab,
  pageTitle,
  renderPlainMarkdown,
  solvedScreen,
} from '../../practice/labs/labText.ts';
import { findFinalCheckSeed } from '../../practice/session/finalChecks/seeds.ts';
import { node, shippedPackageDir } from '../../shipped/package.ts';

const lab = getLab('ca-rbac-sa-deployer');

const home = mkdtempSync(join(tmpdir(), 'commands-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const env = { ...process.env, CKA_LAB_HOME: home, HOME: home, NO_COLOR: '1' };

/** Runs a command and returns stdout, then stderr prefixed with `2> `, then the exit status. */
function type(line: string, options: { input?: string; env?: Record<string, string> } = {}): string {
  const [program = '', ...words] = line.split(' ');
  const { stdout, stderr, status } = spawnSync(node, [join(shippedPackageDir, 'bin', `${program}.js`), ...words], {
    cwd: home,
    env: { ...env, ...options.env },
    encoding: 'utf8',
    input: options.input ?? '',
  });
  const errorOutput = stderr.replace(/^(?=.*\n)/gm, '2> ') + (status === 0 ? '' : `=> ${status}\n`);
  // Replace the program's path with `cka-lab`, as a user would see it.
  return (stdout + errorOutput)
    .replaceAll(`node ${join(shippedPackageDir, 'bin', 'cka-lab.js')}`, 'cka-lab')
    .replaceAll(home, '~')
    .replace(/\(time \d:\d\d,/g, '(time 0:00,');
}

describe('a lab from start to finish', () => {
  it('is started, solved in steps, reset and stopped', () => {
    // Starts in the sandbox cluster with no lab in progress.
    expect(type('cka-lab check')).toBe(
      '2> cka-lab: No lab is in progress. Run `cka-lab labs` to list the labs, and `cka-lab start LAB` to start one.\n=> 1\n',
    );
    expect(type('cka-lab start ca-rbac-sa')).toBe(
      '2> cka-lab: Unknown lab "ca-rbac-sa". Did you mean ca-rbac-sa-deployer? Run `cka-lab labs` to list the labs.\n=> 1\n',
    );
    expect(type('cka-lab start nothing-like-it')).toBe(
      '2> cka-lab: Unknown lab "nothing-like-it". Run `cka-lab labs` to list the labs.\n=> 1\n',
    );
    expect(type('cka-lab drill uncordn')).toBe(
      '2> cka-lab: Unknown drill or group "uncordn". Did you mean uncordon? Run `cka-lab drill --list` to list the drills.\n=> 1\n',
    );
    expect(type('kubectl create namespace mine')).toBe('namespace/mine created\n');
    expect(type('kubectl config set-context --current --namespace=mine')).toBe(
      'Context "kubernetes-admin@kubernetes" modified.\n',
    );

    // Start shows the task.
    expect(type('cka-lab start ca-rbac-sa-deployer')).toBe(`${lab.title}
Cluster Architecture, Installation & Configuration · 4 minutes · namespace shipyard

${renderPlainMarkdown(lab.task)}${['', ...docsLinkLines(lab.docs, inEnglish({ width: 110, theme: plainTheme }))].join('\n')}

Working directory: ~/work/ca-rbac-sa-deployer
Run \`cka-lab shell\` to open a shell for the task. There, its files are in ~.
Run \`cka-lab check\` to check your work, or \`cka-lab hint\` for a hint.
`);

    // A partial solution earns partial points.
    expect(type('kubectl get namespace mine')).toBe(
      '2> Error from server (NotFound): namespaces "mine" not found\n=> 1\n',
    );
    type('kubectl create serviceaccount crane-bot -n shipyard');
    type('kubectl create clusterrole workload-creator --verb=create --resource=deployments,statefulsets,daemonsets');
    const [account, permissions, binding, nothingElse] = lab.checks;
    expect(collapseWhitespace(type('cka-lab check'))).toBe(
      collapseWhitespace(`${lab.title}
      ✓ 1. Create a ServiceAccount named crane-bot in namespace shipyard.
      10/10 ✓ passed ${account?.title}
      ✓ 2. Create a ClusterRole named workload-creator that only allows creating Deployments, StatefulSets and…
      40/40 ✓ passed ${permissions?.title}
      × 3. Bind the ClusterRole to the ServiceAccount, limited to namespace shipyard. Name the binding crane-bot.
      0/30 × failed ${binding?.title}
        Expected: RoleBinding crane-bot in namespace shipyard Found: it does not exist
        Cause: ClusterRole workload-creator would allow the request, but no binding grants it to ServiceAccount shipyard/crane-bot.
      ✓ Constraints
      20/20 ✓ passed ${nothingElse?.title}
      70 of 100 points (time 0:00, target 4:00)
      Not done yet: Continue with item 3. RoleBinding crane-bot does not exist.
      Related documentation:
        cka-lab docs rbac ${pageTitle('rbac')}
      => 1`),
    );

    // Shows a hint and awards full points for the complete solution.
    expect(collapseWhitespace(type('cka-lab hint'))).toBe(
      collapseWhitespace(`Hint 1 of 3
      Two kinds of bindings can refer to a ClusterRole. Only one of them is limited to a namespace.
      Docs > RBAC: Roles and bindings > Create roles and bindings with kubectl
      $ cka-lab docs rbac --section create-roles-and-bindings-with-kubectl`),
    );
    type(
      'kubectl create rolebinding crane-bot -n shipyard --clusterrole=workload-creator --serviceaccount=shipyard:crane-bot',
    );
    expect(type('cka-lab check')).toBe(solvedScreen(lab));

    // The solution is followed by the explanation and the common mistakes.
    const [solution, mistakes, related] = type('cka-lab solution').split(
      /\n\n(?:You lose points if:|Related documentation:)\n/,
    );
    const asItems = (scripts: string[]): string => collapseWhitespace(scripts.join(' ').replace(/(^| )# /g, ' • '));
    expect(solution?.match(/^\d\/3 .*/gm)).toEqual([
      '1/3  Create the ServiceAccount and the ClusterRole',
      '2/3  Bind the ClusterRole with a RoleBinding',
      '3/3  Verify that the permissions apply in shipyard, and not elsewhere',
    ]);
    expect(collapseWhitespace(solution ?? '')).toContain(collapseWhitespace(lab.explanation));
    expect(collapseWhitespace(mistakes ?? '')).toBe(
      asItems(
        Object.values(lab.wrong)
          .slice(0, 3)
          .map((text) => text.split('\n')[0] ?? ''),
      ),
    );
    expect(related).toBe(`  cka-lab docs rbac  ${pageTitle('rbac')}\n`);

    // Reset restarts the lab, and stop restores the sandbox cluster.
    expect(type('cka-lab reset')).toBe(
      'Restarted ca-rbac-sa-deployer. The cluster and files are back in their starting state.\n',
    );
    expect(type('kubectl get sa -n shipyard crane-bot')).toBe(
      '2> Error from server (NotFound): serviceaccounts "crane-bot" not found\n=> 1\n',
    );
    expect(type('cka-lab stop')).toBe('Stopped ca-rbac-sa-deployer. Switched to the sandbox cluster.\n');
    expect(type('kubectl get namespace mine -o name')).toBe('namespace/mine\n');
    expect(type('kubectl config view --minify -o jsonpath={..namespace}')).toBe('mine');

    // The lab list shows the saved result.
    const [domain, heading, ...rows] = type('cka-lab labs').split('\n');
    // A long title continues on the next row.
    const titleStart = ({ title }: typeof lab): unknown => expect.toSatisfy((cell: string) => title.startsWith(cell));
    expect(domain).toBe('Cluster Architecture, Installation & Configuration');
    expect(heading?.trim().split(/ {2,}/)).toEqual(['LAB', 'TITLE', 'LEVEL', 'MIN', 'STATUS', 'BEST', 'TIME']);
    expect(
      rows
        .find((row) => row.includes('ca-rbac-sa-deployer'))
        ?.trim()
        .split(/ {2,}/),
    ).toEqual([
      'ca-rbac-sa-deployer',
      titleStart(lab),
      'easy',
      '4',
      'solved',
      '100',
      // A solve with a hint is not a best time.
    ]);
    expect(
      rows
        .find((row) => row.includes('ca-rbac-subresources'))
        ?.trim()
        .split(/ {2,}/),
    ).toEqual(['ca-rbac-subresources', titleStart(getLab('ca-rbac-subresources')), 'exam', '6']);
  });

  it('the documentation is listed, searched and shown', () => {
    expect(type('cka-lab docs')).toMatch(
      /^kubectl\n( {2}\S+ +\S.*\n)+\nCluster Architecture, Installation & Configuration\n/,
    );
    expect(type('cka-lab docs rolebinding subjects').split('\n')[0]).toBe(pageTitle('rbac'));
    expect(type('cka-lab docs sidecar')).toMatch(
      /^.*sidecar.*\n[\s\S]*\n\nOther matching pages: .*\blogs\b.*\nTo read the tutorial on this topic, run `cka-lab docs tutorial-pods`\.\n$/i,
    );
    expect(type('cka-lab docs node')).toMatch(
      /^( {2}\S+ +\S.*\n){2,}\nRun `cka-lab docs PAGE` to read a page\.\nTo read the tutorial on this topic, run `cka-lab docs tutorial-[\w-]+`\.\n$/,
    );
    expect(type('cka-lab docs zeppelin')).toBe(
      'No page matches "zeppelin". Run `cka-lab docs` to list all pages.\n=> 1\n',
    );
    expect(JSON.parse(type('cka-lab docs --json rbac'))).toEqual([
      expect.objectContaining({
        id: 'rbac',
        group: 'cluster-architecture',
        text: expect.stringContaining('kind: RoleBinding'),
        words: expect.any(Array),
      }),
    ]);
  });
});

describe('solution --script', () => {
  // Earlier attempts would change the variant that a lab starts with.
  const env = { CKA_LAB_HOME: join(home, 'scripts') };
  const run = (command: string, input = ''): string => type(`cka-lab ${command}`, { env, input });
  const runSolution = (): string => run('ssh base bash -s', run('solution --script'));
  const score = (): string | undefined => /^\d+ of 100 points/m.exec(run('check'))?.[0];
  afterAll(() => rmSync(env.CKA_LAB_HOME, { recursive: true, force: true }));

  it('prints only the commands of a lab, which solve it on the base host', () => {
    run('start ca-rbac-sa-deployer');
    const commands = lab.solution.replace(/^(#!|set -e).*\n/gm, '').trim();
    expect(run('solution --script')).toBe(`{\n${commands}\n} < /dev/null\n`);
    expect(runSolution()).toContain(`serviceaccount/crane-bot created
clusterrole.rbac.authorization.k8s.io/workload-creator created
rolebinding.rbac.authorization.k8s.io/crane-bot created
`);
    expect(score()).toBe('100 of 100 points');
  });

  it.each([
    'start ts-kubelet-stopped',
    'start incident --layer services --seed 1',
    'start gen-network-policy --seed 4',
  ])('solves `cka-lab %s`', (command) => {
    run(command);
    expect(score()).toBe('0 of 100 points');
    runSolution();
    expect(score()).toBe('100 of 100 points');
  });
});

it('takes a level by its name or its number, and shows its name', () => {
  for (const level of ['easy', '1']) {
    const lines = type(`cka-lab start incident --level ${level} --seed 1 --yes`).trimEnd().split('\n');
    expect(lines).toContain('Incident 1, easy level: New Pods do not start');
    expect(lines.at(-1)).toBe('To repeat this incident, run `cka-lab start incident --level easy --seed 1`.');
  }
  type('cka-lab stop');
  expect(type('cka-lab start gen-rbac --level 4')).toBe(
    "2> error: option '--level <level>' argument '4' is invalid. Allowed choices are easy, exam, hard.\n=> 1\n",
  );
});

it('refuses the options of generated tasks where they do not apply', () => {
  expect(type('cka-lab start ts-kubelet-stopped --level 3')).toBe(
    '2> cka-lab: --level and --seed require `incident` or a family of generated tasks. Run `cka-lab labs --generated` to list the families.\n=> 1\n',
  );
  expect(type('cka-lab labs --generated rbac')).toBe(
    '2> cka-lab: --generated lists all families, and takes no search words.\n=> 1\n',
  );
  expect(type('cka-lab start gen-network-policy --kubeconfig none')).toBe(
    '2> cka-lab: Generated tasks do not run on a real cluster.\n=> 1\n',
  );
});

it('a drill counts as missed if abandoned midway, but not if only viewed', () => {
  const end = (input: string): string =>
    type('cka-lab drill cronjob', { input }).replace(/^.*(?=create cronjob: |Missed: )/s, '');
  expect(end('')).toBe('create cronjob: no drills attempted.\n=> 1\n');
  expect(type('cka-lab drills')).not.toContain('missed');
  expect(end('kubectl get cj\n')).toBe(
    'Missed: dr-cronjob\nThese come first in the next round. To retry now, run `cka-lab drill missed`.\n=> 1\n',
  );
  expect(type('cka-lab drills')).toMatch(/dr-cronjob .* missed\n/);
  expect(type('cka-lab drill --list cron')).toBe(type('cka-lab drills cron'));
});

it.each(['live'])('%s requires a terminal', (name) => {
  expect(type(`cka-lab ${name} --lang ko`)).toBe(`2> cka-lab ${name} requires an interactive terminal\n=> 1\n`);
});

it('rejects unknown commands and extra arguments', () => {
  expect(type('cka-lab chek')).toBe("2> error: unknown command 'chek'\n2> (Did you mean check?)\n=> 1\n");
  expect(type('cka-lab frobnicate')).toBe(
    "2> error: unknown command 'frobnicate'\n2> (Run `cka-lab --help` to list the commands.)\n=> 1\n",
  );
  expect(type('cka-lab next now')).toBe(
    "2> error: too many arguments for 'next'. Expected 0 arguments but got 1: now.\n=> 1\n",
  );
});

it('lab files are created and graded in the working directory', () => {
  type('cka-lab start wl-config-env-and-files');
  const directory = join(home, 'work', 'wl-config-env-and-files');
  expect(readdirSync(directory)).toEqual(['oven.properties', 'pantry.pass']);
  expect(type('cka-lab start sn-clusterip-endpoints-file')).toContain(
    'Your work in the previous lab, wl-config-env-and-files, was discarded.\n',
  );
  writeFileSync(join(home, 'work', 'sn-clusterip-endpoints-file', 'endpoints.txt'), '10.0.0.1\n');
  expect(type('cka-lab check')).toMatch(/ 0\/40 × failed .*endpoints\.txt[^✓×]*Found: +10\.0\.0\.1\n/);
});

it("the demo runs without a terminal or delays, and leaves the user's state untouched", () => {
  const before = type('cka-lab task');
  const noWaits = "Atomics.wait = () => { throw new Error('it waits') }";
  const screen = type('cka-lab demo', {
    env: { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(noWaits)}` },
  });
  expect(screen).toMatch(/^\$ cka-lab start sn-netpol-single-port\n/);
  // The picture of the dropped request, the diagnosis, and the picture after the repair.
  expect(screen).toMatch(/NetworkPolicy.*×.*dropped.*\$ cka-lab check\n.*5978.*\$ sed .*ingress.*returns/s);
  expect(screen).toMatch(/\n100 of 100 points: solved \(time \d:\d\d, target 4:00\)\n$/);
  expect(type('cka-lab task')).toBe(before);
});

describe.skipIf(process.platform === 'win32')('shell', () => {
  // A home without earlier attempts starts the lab with its first values.
  beforeAll(() => {
    rmSync(home, { recursive: true });
    mkdirSync(home);
    type('cka-lab start sn-clusterip-endpoints-file');
  });

  it("provides kubectl, k and the lab's directory and name, and returns the shell's exit status", () => {
    const screen = type('cka-lab shell --native', {
      input:
        'echo "$CKA_LAB_SHELL" in $PWD; k get ns gallery -o name; kubectl auth whoami -o name >/dev/null; exit 7\n',
      env: { SHELL: '/bin/sh' },
    });
    expect(screen).toContain('sn-clusterip-endpoints-file in ~/work/sn-clusterip-endpoints-file\nnamespace/gallery\n');
    expect(screen).toMatch(/=> 7\n$/);
  });

  it('reports a missing shell', () => {
    expect(type('cka-lab shell --native', { env: { SHELL: '/no/shell' } })).toBe(
      '2> cka-lab: could not start the shell /no/shell (ENOENT)\n=> 1\n',
    );
  });
});

it('a test is graded once, by whatever ends it, and its result can be disputed', () => {
  const run = (line: string): string => type(`cka-lab ${line}`, { env: { CKA_LAB_HOME: join(home, 'modes') } });
  const countEvidence = (): number => JSON.parse(run('readiness --json')).unseen.tasks;
  const id = 'gen-rbac-2-1';
  expect(run('submit')).toBe(
    '2> cka-lab: No test is in progress. Run `cka-lab test` to start one. In practice, run `cka-lab check` to check your work.\n=> 1\n',
  );
  expect(run('test gen-rbac --seed 1').split('\n').slice(-3)).toEqual([
    'This is a test, with no checks or hints. Run `cka-lab submit` when you are done.',
    'If you stop it or open something else, it is graded as it is.',
    '',
  ]);
  expect(JSON.parse(run('status --json'))).toMatchObject({ mode: 'lab', lab: { id, mode: 'test' } });
  expect(run('check')).toBe(
    '2> cka-lab: A test is in progress, so `cka-lab check` is not available. Run `cka-lab submit` to have the test graded. The task then continues as a lab.\n=> 1\n',
  );
  expect(run('stop')).toBe(
    `The test ${id} ended and was graded as it was: 0 of 100 points.\nStopped ${id}. Switched to the sandbox cluster.\n`,
  );
  expect(countEvidence()).toBe(1);
  expect(
    run('dispute'),
  ).toBe(`Withdrew the result of the test ${id} (0 of 100 points). It no longer counts toward your estimate. To restore it, run \`cka-lab dispute 1 --undo\`.
Wrote ~/cka-lab-dispute-${id}.md
Read the file before you attach it to a bug report.
`);
  expect(countEvidence()).toBe(0);
  expect(run('dispute --undo')).toBe(`Restored the result of the test ${id} (0 of 100 points).\n`);
  expect(run('test gen-rbac --seed 1').split('\n').at(-2)).toBe(
    'You have recently seen this task or one like it, so it opened as a lab and not as a test.',
  );
  expect([JSON.parse(run('status --json')).lab.mode, countEvidence()]).toEqual(['practice', 1]);
});

it('starts and submits a final check', () => {
  const options = { env: { CKA_LAB_HOME: join(home, 'final-check') } };
  const seed = findFinalCheckSeed('gen-rbac-1-507', 'wrong/subject-kind.sh');
  expect(type('cka-lab start final-check --level 2', options)).toBe(
    '2> cka-lab: --level does not apply to a final check.\n=> 1\n',
  );
  expect(type(`cka-lab start final-check --seed ${seed}`, options)).toContain('This task has been answered');
  expect(type('cka-lab submit', options)).toMatch(/\n× The mistake is still there\n.*\n=> 1\n$/s);
});

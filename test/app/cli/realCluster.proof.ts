// Tests a lab on the user's own cluster through the CLI, comparing the complete output.
// @module-tag nightly
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { getLab, solvedScreen } from '../../practice/labs/labText.ts';
import { node, programs } from '../../shipped/package.ts';
import { ShellUser } from '../../shipped/shellUser.ts';
import { type ExternalTestCluster, hasRealControlPlane, startRealCluster, startServedCluster } from './clusters.ts';

const { KUBECONFIG: _, CKA_LAB_SHELL: __, ...outer } = process.env;

const lab = getLab('ca-rbac-sa-deployer');

const question = `Checking which resources the lab would create...

${lab.title}, on a real cluster
  cluster  https://127.0.0.1:PORT, Kubernetes VERSION, N nodes
  context  kubernetes-admin@kubernetes in FILE
  user     kubernetes-admin (GROUPS)
The following resources will be created. Existing resources will not be changed.
  Namespace shipyard
The task also requires you to create these cluster-scoped resources: ClusterRole workload-creator.
\`cka-lab stop\` deletes the resources that the lab created, including everything in its namespaces.
`;

/** Runs a command and returns its stdout, its stderr, and its exit status if nonzero. */
function typeCommand(line: string, home: string, kubeconfig: string): string {
  const env = { ...outer, CKA_LAB_HOME: home, HOME: home, NO_COLOR: '1' };
  const { stdout, stderr, status } = spawnSync(
    node,
    [programs['cka-lab'], ...line.replace('FILE', kubeconfig).split(' ')],
    { cwd: home, env, encoding: 'utf8', input: '' },
  );
  return `${stdout}${stderr}${status === 0 ? '' : `=> ${status}\n`}`
    .replaceAll(`node ${programs['cka-lab']}`, 'cka-lab')
    .replaceAll(kubeconfig, 'FILE')
    .replaceAll(home, '~')
    .replace(/127.0.0.1:\d+/g, '127.0.0.1:PORT')
    .replace(/Kubernetes v\S+, \d+ nodes?/, 'Kubernetes VERSION, N nodes')
    .replace(/\(.*system:authenticated\)/, '(GROUPS)')
    .replace(/\(time \d+:\d\d,/, '(time 0:00,');
}

describe.each([
  ['`cka-lab serve` of another home', startServedCluster, true] as const,
  ['a real API server', startRealCluster, hasRealControlPlane] as const,
])('%s', (_, begin, isThere) => {
  if (!isThere) return it.skip('is not installed');
  const home = mkdtempSync(join(tmpdir(), 'person-'));
  let other: ExternalTestCluster;

  beforeAll(async () => {
    other = await begin();
  });
  afterAll(async () => {
    await other.stop();
    rmSync(home, { recursive: true, force: true });
  });

  const type = (line: string, kubeconfig = other.kubeconfig): string => typeCommand(line, home, kubeconfig);

  const start = 'start ca-rbac-sa-deployer --kubeconfig FILE';

  it('sets up, grades and removes a lab', () => {
    // Creates no resources without confirmation.
    expect(type(start)).toBe(
      `${question}cka-lab: No resources were created. Use --yes to confirm when not running interactively.\n=> 1\n`,
    );
    expect(other.kubectl('get namespaces -o name')).not.toContain('shipyard');

    // Sets up the lab on the cluster and explains how to work on it.
    const screen = type(`${start} --yes`);
    expect(screen.slice(0, question.length)).toBe(question);
    expect(screen.slice(screen.indexOf('Working directory'))).toBe(`Working directory: ~/work/real/ca-rbac-sa-deployer
Use your own kubectl with these flags: --kubeconfig FILE --context kubernetes-admin@kubernetes
Run \`cka-lab check\` to check your work, \`cka-lab hint\` for a hint, or \`cka-lab stop\` to delete the lab from the cluster.
`);
    expect(other.kubectl('get namespaces -o name')).toContain('namespace/shipyard\n');
    expect(type(start)).toBe(
      'Checking which resources the lab would create...\n\ncka-lab: The lab ca-rbac-sa-deployer is in progress on a real cluster. Run `cka-lab stop` to stop it and delete its resources.\n=> 1\n',
    );

    // Grades the lab on the cluster.
    expect(type('check')).toContain('\n0 of 100 points (time 0:00, target 4:00)\n');
    other.kubectl('create serviceaccount crane-bot -n shipyard');
    other.kubectl('create clusterrole workload-creator --verb=create --resource=deployments,statefulsets,daemonsets');
    other.kubectl(
      'create rolebinding crane-bot -n shipyard --clusterrole=workload-creator --serviceaccount=shipyard:crane-bot',
    );
    expect(type('check --kubeconfig FILE')).toBe(solvedScreen(lab));

    // Reports an unreachable or untrusted server with kubectl's messages and keeps the lab open.
    const file = join(home, 'config');
    const written = (cluster: string): string => {
      writeFileSync(
        file,
        `kind: Config\ncurrent-context: a\ncontexts: [{name: a, context: {cluster: a, user: a}}]\nusers: [{name: a, user: {token: t}}]\nclusters: [{name: a, cluster: {${cluster}}}]\n`,
      );
      return file;
    };
    const server = /https:\S+\d/.exec(readFileSync(other.kubeconfig, 'utf8'))?.[0];
    expect(type('check --kubeconfig FILE', written(`server: "${server}"`))).toBe(
      'cka-lab: Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority\n=> 1\n',
    );
    expect(type('check --kubeconfig FILE', written(`server: "${server}", insecure-skip-tls-verify: true`))).toBe(
      'cka-lab: You must be logged in to the server (Unauthorized)\n=> 1\n',
    );
    expect(type('stop --kubeconfig FILE', written(`server: "${server}", proxy-url: "ftp://127.0.0.1"`))).toBe(
      'cka-lab: invalid proxy address: unsupported scheme "ftp", must be http, https, or socks5\n=> 1\n',
    );

    // Authenticates with an exec credential plugin, as cloud providers do.
    const said = {
      apiVersion: 'client.authentication.k8s.io/v1',
      kind: 'ExecCredential',
      status: { token: other.kubectl('create token default').trim() },
    };
    const exec = {
      apiVersion: said.apiVersion,
      command: node,
      args: ['-e', `console.log(${JSON.stringify(JSON.stringify(said))})`],
      interactiveMode: 'Never',
    };
    const config = {
      kind: 'Config',
      'current-context': 'a',
      contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
      clusters: [{ name: 'a', cluster: { server, 'insecure-skip-tls-verify': true } }],
      users: [{ name: 'a', user: { exec } }],
    };
    writeFileSync(file, JSON.stringify(config));
    expect(type('check --kubeconfig FILE', file)).toBe(
      'cka-lab: Error from server (Forbidden): namespaces "kube-system" is forbidden: User "system:serviceaccount:default:default" cannot get resource "namespaces" in API group "" in the namespace "kube-system"\n=> 1\n',
    );

    // Deletes the lab's resources and keeps those that the user created.
    expect(type('stop')).toBe(
      'Deleting Namespace shipyard...\nStopped ca-rbac-sa-deployer and deleted the resources that it created.\nThese resources were not deleted because the lab did not create them: ClusterRole workload-creator.\n',
    );
    expect(other.kubectl('get namespaces -o name')).not.toContain('shipyard');
    expect(other.kubectl('get clusterrole workload-creator -o name')).toBe(
      'clusterrole.rbac.authorization.k8s.io/workload-creator\n',
    );
    expect(type('stop')).toBe(
      'cka-lab: No lab is in progress. Run `cka-lab labs` to list the labs, and `cka-lab start LAB` to start one.\n=> 1\n',
    );
  });
});

it('does not call a lab solved if a check was not graded', async () => {
  const home = mkdtempSync(join(tmpdir(), 'person-'));
  const other = await startServedCluster();
  onTestFinished(async () => {
    await other.stop();
    rmSync(home, { recursive: true, force: true });
  });
  const type = (line: string): string => typeCommand(line, home, other.kubeconfig);
  type('start sn-multiport-affinity --kubeconfig FILE --yes');
  const expose = (page: number, figures: number): void => {
    const ports = [
      { name: 'page', port: 80, targetPort: page },
      { name: 'figures', port: 9100, targetPort: figures },
    ];
    const sessionAffinityConfig = { clientIP: { timeoutSeconds: 15 * 60 } };
    const spec = { selector: { paper: 'gazette' }, ports, sessionAffinity: 'ClientIP', sessionAffinityConfig };
    const file = join(home, 'service.json');
    writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'gazette' }, spec }));
    other.kubectl(`replace --force -n kiosk -f ${file}`);
  };

  expose(9200, 8200);
  expect(type('check')).toMatchInlineSnapshot(`
    "Waiting for these checks: The Service forwards page to the web port of the Pods; The Service forwards figures to the metrics port of the Pods.
    Multi-port Service with session affinity
       0/12 × failed     The Service forwards page to the web port of the Pods
              Expected: page forwarded to port 8200
              Found:    figures forwarded to 8200, page forwarded to 9200
       0/12 × failed     The Service forwards figures to the metrics port of the Pods
              Expected: figures forwarded to port 9200
              Found:    figures forwarded to 8200, page forwarded to 9200
              Why it matters: A Service with a wrong targetPort still has endpoints, so the mistake only shows
                              when a client connects.
        5/5 ✓ passed     Port 80 is named page
        5/5 ✓ passed     Port 9100 is named figures
      10/10 ✓ passed     Nothing else is exposed
      30/30 ✓ passed     Clients stay on the same Pod for 15 minutes

    50 of 74 points (time 0:00, target 6:00)

    Not graded, because these checks need the simulated cluster:
      Port 80 reaches the web pages (13 points)
      Port 9100 reaches the metrics (13 points)
    Test them yourself with the last step of the solution.

    Verify the affinity and both ports. There must be one Service, of type \`ClusterIP\` and without an external IP.
    The timeout is in seconds.
      kubectl --kubeconfig FILE --context kubernetes-admin@kubernetes get services -n kiosk
      kubectl --kubeconfig FILE --context kubernetes-admin@kubernetes get service gazette -n kiosk -o yaml | grep -A 3 'sessionAffinity: '
      kubectl --kubeconfig FILE --context kubernetes-admin@kubernetes run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 gazette.kiosk:80
      kubectl --kubeconfig FILE --context kubernetes-admin@kubernetes run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 gazette.kiosk:9100

    Related documentation:
      cka-lab docs services  Services
    => 1
    "
  `);
  expose(8200, 9200);
  expect(type('check')).toMatchInlineSnapshot(`
    "Waiting for these checks: The Service forwards page to the web port of the Pods; The Service forwards figures to the metrics port of the Pods.
    Multi-port Service with session affinity
      12/12 ✓ passed     The Service forwards page to the web port of the Pods
      12/12 ✓ passed     The Service forwards figures to the metrics port of the Pods
        5/5 ✓ passed     Port 80 is named page
        5/5 ✓ passed     Port 9100 is named figures
      10/10 ✓ passed     Nothing else is exposed
      30/30 ✓ passed     Clients stay on the same Pod for 15 minutes

    74 of 74 points: passed, but not fully graded (time 0:00, target 6:00)

    Not graded, because these checks need the simulated cluster:
      Port 80 reaches the web pages (13 points)
      Port 9100 reaches the metrics (13 points)
    Test them yourself with the last step of the solution.

    Verify the affinity and both ports. There must be one Service, of type \`ClusterIP\` and without an external IP.
    The timeout is in seconds.
      kubectl --kubeconfig FILE --context kubernetes-admin@kubernetes get services -n kiosk
      kubectl --kubeconfig FILE --context kubernetes-admin@kubernetes get service gazette -n kiosk -o yaml | grep -A 3 'sessionAffinity: '
      kubectl --kubeconfig FILE --context kubernetes-admin@kubernetes run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 gazette.kiosk:80
      kubectl --kubeconfig FILE --context kubernetes-admin@kubernetes run test --rm -i --restart=Never --image=busybox:1.37 -- wget -qO- -T 3 gazette.kiosk:9100
    "
  `);
  expect(JSON.parse(type('check --json').replace(/Waiting.*\n$/, ''))).toMatchObject({
    points: 74,
    maxPoints: 74,
    passed: true,
    notGraded: [{ weight: 13 }, { weight: 13 }],
    verify: [{ title: 'Verify the affinity and both ports' }],
  });
  expect(type('status')).toContain('passed, but not fully graded, on a real cluster\n');
  expect(JSON.parse(type('status --json')).lab.solved).toBe(false);
  expect(type('labs --state passed')).toMatch(/\n {2}sn-multiport-affinity .* passed +74\n/);
  expect(type('reset')).toBe(
    'cka-lab: A lab on a real cluster cannot be reset. Run `cka-lab stop` to delete its resources, and then start it again.\n=> 1\n',
  );
});

it.skipIf(process.platform === 'win32')(
  'keeps the resources of a lab if the user declines, or stops it with --keep',
  async () => {
    const user = new ShellUser([node, programs['cka-lab']]);
    const other = await startServedCluster();
    onTestFinished(async () => {
      await other.stop();
      await user.close();
    });
    user.run(['start', lab.id, '--kubeconfig', other.kubeconfig, '--yes']);
    const namespaces = other.kubectl('get namespaces -o name');
    expect(user.run(['solution']).stdout.split('\n').slice(0, 2)).toEqual([
      'The steps begin at the starting state of the task.',
      '',
    ]);

    await user.open(['shell', '--native']);
    expect(await user.type('cka-lab stop')).toBe(
      `Your work in the current lab, "${lab.title}", will be lost. Continue? [y/N]`,
    );
    expect(await user.type('n')).toBe('');
    expect(await user.type('cka-lab stop --keep')).toMatchInlineSnapshot(`
    "Stopped ca-rbac-sa-deployer. Its resources were not deleted: Namespace shipyard.
    "
  `);
    expect(other.kubectl('get namespaces -o name')).toBe(namespaces);
  },
);

// Everyday commands on a host: interrupting helm, and copying binary files with kubectl cp.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const driver = new TerminalDriver(initialClusterState('standard'));

/** The output of a line, without the prompt and the line itself. */
async function output(line: string, interruptAfter?: number): Promise<string> {
  return (await driver.type(line, { interruptAfter })).replace(/^.*\n/, '');
}

const history = (name: string): Promise<string> =>
  output(`helm history ${name} -o json | jq -r '.[] | .status + ": " + .description'`);

it('marks an install that gets SIGTERM as failed', async () => {
  await output('helm create oak');
  const screen = await output('timeout 3 helm install elm ./oak --set image.tag=nope --wait; echo $?');
  expect(screen).toBe('Release elm has been cancelled.\nError: INSTALLATION FAILED: context canceled\n124\n');
  expect(await history('elm')).toBe('failed: Release "elm" failed: context canceled\n');
});

it('marks an upgrade that gets Ctrl-C as failed, so that the next one works', async () => {
  await output('helm create ash; helm install ash ./ash');
  const screen = await output('helm upgrade ash ./ash --set image.tag=nope --wait; echo $?', 0);
  expect(screen).toBe(
    'Release ash has been cancelled.\nlevel=WARN msg="upgrade failed" name=ash error="context canceled"\nError: UPGRADE FAILED: context canceled\n1\n',
  );
  await output('helm upgrade ash ./ash --reset-values');
  expect(await history('ash')).toBe(
    'superseded: Install complete\nfailed: Upgrade "ash" failed: context canceled\ndeployed: Upgrade complete\n',
  );
});

it('leaves an interrupted rollback pending, because Helm has no signal handler for it', async () => {
  await output('helm create fir; helm install fir ./fir --set image.tag=nope; helm upgrade fir ./fir --reset-values');
  expect(await output('helm rollback fir 1 --wait', 0)).toBe('');
  expect(await history('fir')).toBe(
    'superseded: Install complete\ndeployed: Upgrade complete\npending-rollback: Rollback to 1\n',
  );
});

it('copies a binary file that is larger than an API request to a Pod and back', { tags: ['nightly'] }, async () => {
  await output('k run box --image=busybox -- sleep 9999; sleep 20; head -c 1200000 /dev/urandom > big');
  expect(await output('k cp big box:big && k cp box:big back && cmp big back && k exec box -- wc -c big')).toBe(
    '1200000 big\n',
  );
});

it('ls -L shows the target of a symbolic link', async () => {
  expect(await output('echo four > target; chmod 640 target; ln -s target link; ls -lL link | cut -d" " -f1,5')).toBe(
    '-rw-r----- 5\n',
  );
});

it('du -x stays on one file system', async () => {
  expect(await output(`ssh node01 "sudo du -x -d1 / | cut -f2 | grep -E '^/(proc|etc)$'"`)).toBe('/etc\n');
});

it('stat -c applies field widths', async () => {
  expect(await output("echo four > wide; chmod 640 wide; stat -c '[%10s][%-6a][%04a][%06.3n]' wide")).toBe(
    '[         5][640   ][0640][   wid]\n',
  );
});

it('bc computes exact square roots', async () => {
  expect(await output("echo 'sqrt(0); sqrt(15); sqrt(16); scale=20; sqrt(2); sqrt(3)' | bc")).toBe(
    '0\n3\n4\n1.41421356237309504880\n1.73205080756887729352\n',
  );
});

it('tar -T selects the members to list and extract', async () => {
  await output('touch m1 m2; tar cf m.tar m1 m2; echo m2 > members; mkdir picked');
  expect(await output('tar tf m.tar -T members; echo m1 | tar xf m.tar -C picked -T -; ls picked')).toBe('m2\nm1\n');
});

it('BusyBox wget sends every header in full', async () => {
  await output('k run bin --image=kennethreitz/httpbin; k run client --image=busybox -- sleep 9999; sleep 60');
  const wget = "wget -qO- -U probe --header 'Referer: http://a:80/b' --header 'X-Time: 1:2'";
  const url = '$(k get pod bin -o jsonpath={.status.podIP})/headers';
  expect(
    await output(`k exec client -- ${wget} ${url} | jq -r '.headers | .Referer, .["X-Time"], .["User-Agent"]'`),
  ).toBe('http://a:80/b\n1:2\nprobe\n');
});

it('kubectl kustomize reads files outside the directory only with LoadRestrictionsNone', async () => {
  await output('mkdir base overlay; k create cm outside --dry-run=client -o yaml > outside.yaml');
  await output("echo 'resources: [../outside.yaml]' > base/kustomization.yaml");
  await output("echo 'resources: [../base]' > overlay/kustomization.yaml");
  expect(await output('k kustomize overlay --load-restrictor LoadRestrictionsNone | grep name:')).toBe(
    '  name: outside\n',
  );
  expect(await output("k kustomize overlay 2>&1 | grep -c 'is not in or below'")).toBe('1\n');
});

it('kubectl cluster-info dump writes the logs of all containers of a Pod', async () => {
  const containers = ['a', 'b'].map((name) => ({
    name,
    image: 'busybox',
    args: ['sh', '-c', `echo ${name}; sleep 999`],
  }));
  await output(`k run pair --image=busybox --overrides='${JSON.stringify({ spec: { containers } })}'; sleep 30`);
  await output('k cluster-info dump --namespaces default --output-directory dump');
  const section = (name: string): string =>
    `==== START logs for container ${name} of pod default/pair ====\n${name}\n==== END logs for container ${name} of pod default/pair ====\n`;
  expect(await output('cat dump/default/pair/logs.txt')).toBe(section('a') + section('b'));
});

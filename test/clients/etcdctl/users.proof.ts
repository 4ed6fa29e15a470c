// Tests etcdctl with etcd authentication and with concurrent clients.
import { expect, it } from 'vitest';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

const pki = '/etc/kubernetes/pki/etcd';

async function atControlPlane(): Promise<TerminalDriver> {
  const user = new TerminalDriver(initialClusterState('kubeadm'));
  await user.session([
    'ssh controlplane',
    'sudo -i',
    `export ETCDCTL_CACERT=${pki}/ca.crt ETCDCTL_CERT=${pki}/server.crt ETCDCTL_KEY=${pki}/server.key`,
  ]);
  return user;
}

/** Returns a line's output without log lines and shell job notices. */
async function screen(user: TerminalDriver, line: string, typed: string[] = []): Promise<string> {
  return (await user.type(line, { typed })).replace(/^[^\n]*\n/, '').replace(/^({"level"|\[\d\]).*\n/gm, '');
}

it('requires a user once authentication is enabled, and enforces role permissions', async () => {
  const user = await atControlPlane();
  const steps: [line: string, screen: string, typed?: string[]][] = [
    [
      'etcdctl auth enable; etcdctl user add root:pw; etcdctl user add eve --new-user-password=x',
      'Error: etcdserver: root user does not exist\nUser root created\nUser eve created\n',
    ],
    [
      'etcdctl user add bob',
      'Password of bob: \nType password of bob again for confirmation: \nError: given passwords are different\n',
      ['one', 'two'],
    ],
    [
      'etcdctl role add farm; etcdctl role grant-permission farm read /a --prefix; etcdctl role grant-permission farm readwrite /b /d',
      'Role farm created\nRole farm updated\nRole farm updated\n',
    ],
    [
      'etcdctl user grant-role eve farm; etcdctl user get eve',
      'Role farm is granted to user eve\nUser: eve\nRoles: farm\n',
    ],
    ['etcdctl role get farm', 'Role farm\nKV Read:\n\t[/a, /b) (prefix /a)\n\t[/b, /d)\nKV Write:\n\t[/b, /d)\n'],
    [
      'etcdctl put /a/1 one; etcdctl auth enable; etcdctl get /a/1; etcdctl --user eve:x get /a/1',
      'OK\nAuthentication Enabled\nError: etcdserver: permission denied\n/a/1\none\n',
    ],
    [
      'etcdctl --user eve get /a /c; etcdctl --user eve:x put /a/1 two',
      'Password: \n/a/1\none\nError: etcdserver: permission denied\n',
      ['x'],
    ],
    [
      'etcdctl --user root --endpoints 127.0.0.1:2379,172.30.1.2:2379 endpoint status | cut -d , -f 1',
      'Password: \n127.0.0.1:2379\n172.30.1.2:2379\n',
      ['pw'],
    ],
    [
      'etcdctl --user eve:y get /a; echo $?',
      'Error: etcdserver: authentication failed, invalid user ID or password\n2\n',
    ],
    [
      'etcdctl --user eve:x get /a /e; etcdctl --user eve:x user list',
      'Error: etcdserver: permission denied\nError: etcdserver: permission denied\n',
    ],
    [
      'etcdctl --user root:pw role delete farm; etcdctl --user root:pw auth disable; etcdctl user get eve',
      'Role farm deleted\nAuthentication Disabled\nUser: eve\nRoles:\n',
    ],
  ];
  for (const [line, expected, typed] of steps) expect(await screen(user, line, typed), line).toBe(expected);
});

it('grants a lock or leadership to one client at a time', async () => {
  const user = await atControlPlane();
  await user.type('etcdctl lock farm > held & sleep 1; (etcdctl lock farm echo mine; echo free) > second &');
  expect(await screen(user, 'sleep 3; grep -c farm/ held; cat second; kill %1; sleep 12; cat second')).toMatch(
    /^1\nmine\nfree\n$/,
  );
  expect(
    await screen(
      user,
      "etcdctl lock farm -- sh -c 'etcdctl get farm/ --prefix --keys-only | grep -c $ETCD_LOCK_KEY; exit 3' 2>&1; etcdctl get farm --prefix",
    ),
  ).toBe('1\nError: exit status 3\n');
  await user.type('etcdctl elect chief eve > /dev/null &');
  expect(await screen(user, 'sleep 1; timeout 2 etcdctl elect -l chief | tail -n 1')).toBe('eve\n');
});

it('supports make-mirror and check perf', async () => {
  const user = await atControlPlane();
  const there = `--dest-insecure-transport=false --dest-cert ${pki}/server.crt --dest-key ${pki}/server.key --dest-cacert ${pki}/ca.crt https://127.0.0.1:2379`;
  await user.type(`etcdctl put /b/1 one; etcdctl make-mirror --prefix /b --dest-prefix /copy ${there} &`);
  expect(
    await screen(user, 'sleep 1; etcdctl put /b/2 two; etcdctl del /b/1; sleep 3; etcdctl get /copy --prefix'),
  ).toBe('OK\n1\n/copy/2\ntwo\n');
  expect(
    await screen(
      user,
      'SECONDS=0; etcdctl check perf 2>/dev/null | head -n 1; echo $SECONDS; etcdctl get /etcdctl --prefix',
    ),
  ).toBe('PASS: Throughput is 150 writes/s\n60\n');
});

it.each(['user', 'role'])('accepts a %s named like a JavaScript object property', async (kind) => {
  const user = await atControlPlane();
  const add = `etcdctl ${kind} add constructor${kind === 'user' ? ' --no-password' : ''}`;
  expect(await screen(user, `etcdctl ${kind} delete constructor; ${add}; ${add}`)).toBe(
    `Error: etcdserver: ${kind} name not found\n${kind === 'user' ? 'User' : 'Role'} constructor created\nError: etcdserver: ${kind} name already exists\n`,
  );
});

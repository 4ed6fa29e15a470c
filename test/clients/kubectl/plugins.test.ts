// Tests kubectl plugin list: plugins on the PATH, and warnings about those that cannot run.
import { expect, test } from 'vitest';
import { createOfflineKubectl } from './offline.ts';

const rooted = { '/bin/a/kubectl-hi': '', '/bin/a/kubectl-version': '', '/bin/b/kubectl-hi': '', '/bin/b/other': '' };

test('warns about plugins that are shadowed by another plugin or a command, or are not executable', () => {
  const user = createOfflineKubectl(rooted, { PATH: '/bin/a:/bin/b' });
  expect(user.type('plugin list')).toBe(`The following compatible plugins are available:

/bin/a/kubectl-hi
2>   - warning: /bin/a/kubectl-hi identified as a kubectl plugin, but it is not executable
/bin/a/kubectl-version
2>   - warning: /bin/a/kubectl-version identified as a kubectl plugin, but it is not executable
2>   - warning: kubectl-version overwrites existing command: "kubectl version"
/bin/b/kubectl-hi
2>   - warning: /bin/b/kubectl-hi identified as a kubectl plugin, but it is not executable
2>   - warning: /bin/b/kubectl-hi is overshadowed by a similarly named plugin: /bin/a/kubectl-hi
2> error: 5 plugin warnings were found
=> 1
`);
  expect(createOfflineKubectl({}, { PATH: '/bin/a' }).type('plugin list')).toBe(
    '2> Unable to read directory "/bin/a" from your PATH: open /bin/a: no such file or directory. Skipping...\n2> error: unable to find any kubectl plugins in your PATH\n=> 1\n',
  );
});

test('a plugin named as a subcommand of a built-in command is shadowed by it', () => {
  const user = createOfflineKubectl(
    { '/bin/kubectl-create-foo': '', '/bin/kubectl-foo-create': '', '/bin/kubectl-dir/file': '' },
    { PATH: '/bin' },
  );
  expect(user.type('plugin list --name-only')).toContain(`
2>   - warning: kubectl-create-foo overwrites existing command: "kubectl create"
kubectl-foo-create
2>   - warning: /bin/kubectl-foo-create identified as a kubectl plugin, but it is not executable
2> error: 3 plugin warnings were found
`);
});

test('TLS flags override the kubeconfig', () => {
  const config =
    'current-context: a\nclusters: [{name: c, cluster: {server: "https://1.2.3.4"}}]\ncontexts: [{name: a, context: {cluster: c, user: u}}]\nusers: [{name: u, user: {token: t}}]\n';
  const user = createOfflineKubectl({
    '/home/me/.kube/config': config,
    '/home/me/ca.crt': '-----BEGIN CERTIFICATE-----\nAA==\n-----END CERTIFICATE-----\n',
    '/home/me/junk': 'x',
  });
  const refused =
    '2> The connection to the server 1.2.3.4 was refused - did you specify the right host or port?\n=> 1\n';
  expect(user.type('get --raw=/x --certificate-authority=ca.crt')).toBe(refused);
  expect(user.type('get --raw=/x --insecure-skip-tls-verify --tls-server-name=x')).toBe(refused);
  expect(user.type('get --raw=/x --certificate-authority=nope')).toBe(
    '2> error: unable to read certificate-authority nope for c due to open nope: no such file or directory\n=> 1\n',
  );
  expect(user.type('get --raw=/x --certificate-authority=junk')).toBe(
    '2> error: unable to load root certificates: unable to parse bytes as PEM block\n=> 1\n',
  );
  expect(user.type('get --raw=/x --certificate-authority=ca.crt --insecure-skip-tls-verify')).toBe(
    '2> error: specifying a root certificates file with the insecure flag is not allowed\n=> 1\n',
  );
});

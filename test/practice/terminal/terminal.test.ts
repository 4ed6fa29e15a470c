// Tests terminal sessions on the base host and on nodes, comparing the full output.
import { describe, expect, it } from 'vitest';
import { TerminalDriver } from '../../terminalUser.ts';
import { initialClusterState } from '../labs/learner.ts';

const driver = (edits?: (text: string) => string) =>
  new TerminalDriver(initialClusterState('standard'), undefined, edits);

const session = (lines: readonly string[], user = driver()): Promise<string> => user.session(lines);

describe('the base host', () => {
  it('has kubectl, the k alias, pipes and files', async () => {
    expect(
      await session([
        "k get nodes --no-headers | awk '{print $1, $3}' | sort > nodes.txt",
        'cat nodes.txt; pwd',
        'wc -l < nodes.txt',
        'k create ns tide && kubectl get ns tide -o name | tee /opt/ns.txt',
        'ls -l /opt | tail -1 | awk "{print \\$1, \\$3, \\$4, \\$9}"',
      ]),
    ).toBe(
      [
        "candidate@base:~$ k get nodes --no-headers | awk '{print $1, $3}' | sort > nodes.txt",
        'candidate@base:~$ cat nodes.txt; pwd',
        'controlplane control-plane',
        'node01 <none>',
        'node02 <none>',
        '/home/candidate',
        'candidate@base:~$ wc -l < nodes.txt',
        '3',
        'candidate@base:~$ k create ns tide && kubectl get ns tide -o name | tee /opt/ns.txt',
        'namespace/tide created',
        'namespace/tide',
        'candidate@base:~$ ls -l /opt | tail -1 | awk "{print \\$1, \\$3, \\$4, \\$9}"',
        '-rw-r--r-- candidate candidate ns.txt',
        '',
      ].join('\n'),
    );
  });

  // Matches real bash 5.2 at an interactive prompt.
  it('uses the interactive error format in pipes and substitutions', async () => {
    const screen = await session([
      '{ nosuch; } & wait',
      '(cat < none); nosuch | wc -l; echo "$(cd none)" > /root/x',
      'bash -c nosuch',
    ]);
    expect(screen.split('\n').filter((line) => line.includes('bash:'))).toEqual([
      '-bash: line 1: nosuch: command not found',
      '-bash: none: No such file or directory',
      '-bash: nosuch: command not found',
      '-bash: cd: none: No such file or directory',
      '-bash: /root/x: Permission denied',
      'bash: line 1: nosuch: command not found',
    ]);
  });

  it('applies a here-document and edits files', async () => {
    const user = driver((text) => text.replace('nginx', 'httpd'));
    const screen = await session(
      [
        'k apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: app}\nEOF',
        'k run web --image=nginx --dry-run=client -o yaml > web.yaml',
        'vim web.yaml',
        'grep image: web.yaml',
        'k create -f web.yaml',
      ],
      user,
    );
    expect(screen).toContain('configmap/app created\n');
    expect(screen).toContain('$ grep image: web.yaml\n  - image: httpd\n');
    expect(screen).toContain('pod/web created\n');
  });

  it('ends a watch with Ctrl-C and keeps what was printed', async () => {
    const screen = await driver().type('kubectl get ns -w | grep default', { interruptAfter: 1 });
    expect(screen).toMatch(/^candidate@base:~\$ kubectl get ns -w \| grep default\ndefault +Active +\S+\n$/);
  });
});

it('kubectl cp copies directories to and from containers, as tar does', async () => {
  const user = driver();
  await session(
    [
      'k run web --image=nginx:alpine',
      'sleep 20',
      'mkdir -p site/css site/empty && echo hi > site/index.html && echo "b{}" > site/css/a.css',
    ],
    user,
  );
  const lines = [
    'k cp site web:/tmp/',
    'k exec web -- find /tmp/site',
    'k cp web:/tmp/site back',
    'cat back/css/a.css; ls back',
    'k cp web:/etc/hostname .',
    'k cp web:/etc/hostname name.txt && cat name.txt',
    'k cp nope web:/tmp/x',
    'k cp web:/nope x',
    'k cp name.txt web:/no/such/name',
  ];
  expect(await session(lines, user)).toBe(
    [
      'candidate@base:~$ k cp site web:/tmp/',
      'candidate@base:~$ k exec web -- find /tmp/site',
      '/tmp/site',
      '/tmp/site/css',
      '/tmp/site/css/a.css',
      '/tmp/site/empty',
      '/tmp/site/index.html',
      'candidate@base:~$ k cp web:/tmp/site back',
      "tar: removing leading '/' from member names",
      'candidate@base:~$ cat back/css/a.css; ls back',
      'b{}',
      'css  empty  index.html',
      'candidate@base:~$ k cp web:/etc/hostname .',
      "tar: removing leading '/' from member names",
      'error: open .: is a directory',
      'candidate@base:~$ k cp web:/etc/hostname name.txt && cat name.txt',
      "tar: removing leading '/' from member names",
      'web',
      'candidate@base:~$ k cp nope web:/tmp/x',
      "error: nope doesn't exist in local filesystem",
      'candidate@base:~$ k cp web:/nope x',
      "tar: removing leading '/' from member names",
      'tar: /nope: No such file or directory',
      'tar: error exit delayed from previous errors',
      'candidate@base:~$ k cp name.txt web:/no/such/name',
      "tar: can't change directory to '/no/such': No such file or directory",
      'command terminated with exit code 1',
      '',
    ].join('\n'),
  );
});

it.each([
  ["PS1='$ '", '$ '],
  ["PS1='\\[\\e[32m\\]\\u\\[\\e[0m\\] \\W> '; cd /opt", 'candidate opt> '],
  ["x=1; PS1='${x} \\h:\\w\\$ '; mkdir a; cd a", '1 base:~/a$ '],
])('uses the configured prompt: %s', async (line, expected) => {
  const user = driver();
  await user.type(line);
  expect(user.terminal.prompt).toBe(expected);
});

describe('other hosts and users', () => {
  it('su prompts non-root users for a password and always fails', async () => {
    const user = driver();
    expect(await user.type('su -', { typed: ['secret'] })).toBe(
      'candidate@base:~$ su -\nPassword: su: Authentication failure\n',
    );
    expect(
      await session(['sudo su -', 'su - candidate -c whoami', 'su candidate', 'whoami', 'exit', 'su nobody2'], user),
    ).toBe(
      [
        'candidate@base:~$ sudo su -',
        'root@base:~# su - candidate -c whoami',
        'candidate',
        'root@base:~# su candidate',
        'candidate@base:/root$ whoami',
        'candidate',
        'candidate@base:/root$ exit',
        'exit',
        'root@base:~# su nobody2',
        'su: user nobody2 does not exist or the user entry does not contain all the required fields',
        '',
      ].join('\n'),
    );
  });

  it('bash starts a nested shell with the exported variables', async () => {
    expect(
      await session([
        'export a=1; b=2; cd /opt',
        'bash',
        'echo "[$a$b]"; cd /',
        'exit',
        'echo "[$a$b]"',
        'echo echo from a script > s; bash s; echo echo piped | bash',
      ]),
    ).toBe(
      [
        'candidate@base:~$ export a=1; b=2; cd /opt',
        'candidate@base:/opt$ bash',
        'candidate@base:/opt$ echo "[$a$b]"; cd /',
        '[1]',
        'candidate@base:/$ exit',
        'exit',
        'candidate@base:/opt$ echo "[$a$b]"',
        '[12]',
        'candidate@base:/opt$ echo echo from a script > s; bash s; echo echo piped | bash',
        'from a script',
        'piped',
        '',
      ].join('\n'),
    );
  });

  it('ssh, sudo -i and exit nest', async () => {
    expect(
      await session([
        'ssh node01',
        'hostname',
        'sudo -i',
        'whoami; ls /etc/kubernetes',
        'exit',
        'ssh node02',
        'exit',
        'hostname',
      ]),
    ).toBe(
      [
        'candidate@base:~$ ssh node01',
        'candidate@node01:~$ hostname',
        'node01',
        'candidate@node01:~$ sudo -i',
        'root@node01:~# whoami; ls /etc/kubernetes',
        'root',
        'kubelet.conf  manifests  pki',
        'root@node01:~# exit',
        'logout',
        'candidate@node01:~$ ssh node02',
        'candidate@node02: Permission denied (publickey).',
        'cka-lab: as in the exam, connect only from base. Run "exit" to return there.',
        'candidate@node01:~$ exit',
        'logout',
        'Connection to node01 closed.',
        'candidate@base:~$ hostname',
        'base',
        '',
      ].join('\n'),
    );
  });

  it("ssh runs remote commands, and a user cannot read root's files", async () => {
    expect(
      await session([
        'ssh controlplane sudo cat /etc/hostname',
        'ssh controlplane cat /etc/kubernetes/admin.conf',
        'ssh nowhere',
        'sudo nosuch',
      ]),
    ).toBe(
      [
        'candidate@base:~$ ssh controlplane sudo cat /etc/hostname',
        'controlplane',
        'candidate@base:~$ ssh controlplane cat /etc/kubernetes/admin.conf',
        'cat: /etc/kubernetes/admin.conf: Permission denied',
        'candidate@base:~$ ssh nowhere',
        'ssh: Could not resolve hostname nowhere: Name or service not known',
        'candidate@base:~$ sudo nosuch',
        'sudo: nosuch: command not found',
        '',
      ].join('\n'),
    );
  });

  it('sudo sets variables for a command, and -E preserves exported ones', async () => {
    expect(
      await session([
        'export LAND=here',
        "sudo TOWN='a b=c' env | grep -E 'TOWN|LAND|HOME'",
        "sudo -E env | grep -E 'LAND|HOME|USER'",
      ]),
    ).toBe(
      [
        'candidate@base:~$ export LAND=here',
        "candidate@base:~$ sudo TOWN='a b=c' env | grep -E 'TOWN|LAND|HOME'",
        'HOME=/root',
        'TOWN=a b=c',
        "candidate@base:~$ sudo -E env | grep -E 'LAND|HOME|USER'",
        'HOME=/home/candidate',
        'USER=root',
        'LAND=here',
        '',
      ].join('\n'),
    );
  });

  it('chown accepts numeric IDs', async () => {
    const user = driver();
    await session(['sudo touch mine', 'sudo chown $(id -u):$(id -g) mine'], user);
    expect(await user.type("stat -c '%U %G' mine")).toMatch(/\ncandidate candidate\n$/);
  });

  it('all static Pods return together when their manifests are moved back', async () => {
    const user = driver();
    await session(
      [
        'ssh controlplane',
        'sudo -i',
        'mv /etc/kubernetes/manifests /tmp/; sleep 30; mv /tmp/manifests /etc/kubernetes/; sleep 90',
        'exit',
        'exit',
        'kubectl run web --image=nginx',
        'sleep 30',
      ],
      user,
    );
    expect(await user.type('k get pod web --no-headers')).toMatch(/web +1\/1 +Running/);
  });

  it('a static Pod stops when its manifest is moved away, and returns with it', async () => {
    const user = driver();
    await session(
      [
        'ssh controlplane',
        'sudo -i',
        'mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp/',
        'exit',
        'exit',
        'kubectl run web --image=nginx',
        'sleep 30',
      ],
      user,
    );
    expect(await user.type('k get pod web --no-headers')).toMatch(/web +0\/1 +Pending/);
    await session(['ssh controlplane sudo mv /tmp/kube-scheduler.yaml /etc/kubernetes/manifests/', 'sleep 60'], user);
    expect(await user.type('k get pod web --no-headers')).toMatch(/web +1\/1 +Running/);
  });
});

it('creates a key and a CSR, has it signed, and inspects the certificate', async () => {
  const lines = [
    'openssl genrsa -out anna.key 2048; openssl req -new -key anna.key -out anna.csr -subj "/CN=anna/O=dev"',
    'openssl req -in anna.csr -noout -subject',
    "printf 'apiVersion: certificates.k8s.io/v1\\nkind: CertificateSigningRequest\\nmetadata: {name: anna}\\nspec: {request: %s, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}' $(base64 -w0 anna.csr) | k apply -f -",
    'k certificate approve anna',
    "k get csr anna -o jsonpath='{.status.certificate}' | base64 -d | openssl x509 -noout -subject",
    'openssl req -x509 -newkey rsa:2048 -nodes -days 10 -keyout tls.key -out tls.crt -subj /CN=shop.example.com -addext subjectAltName=DNS:shop.example.com',
    'openssl x509 -in tls.crt -noout -issuer -enddate; k create secret tls shop --cert=tls.crt --key=tls.key',
  ];
  const screen = await session(lines);
  expect(screen.split('\n').filter((line) => !line.startsWith('candidate@'))).toEqual([
    'subject=CN = anna, O = dev',
    'certificatesigningrequest.certificates.k8s.io/anna created',
    'certificatesigningrequest.certificates.k8s.io/anna approved',
    'subject=O = dev, CN = anna',
    '............+........+++++',
    '-----',
    'issuer=CN = shop.example.com',
    'notAfter=Mar 12 10:00:00 2026 GMT',
    'secret/shop created',
    '',
  ]);
});

it('completes command, resource, object and file names', () => {
  const { terminal } = driver();
  expect(terminal.complete('kub')).toEqual({ from: 0, words: ['kubectl '] });
  expect(terminal.complete('k get deploym')).toEqual({ from: 6, words: ['deployments.apps '] });
  expect(terminal.complete('kubectl describe node node0').words).toEqual(['node01 ', 'node02 ']);
  expect(terminal.complete('cat /etc/hostn').words).toEqual(['/etc/hostname ']);
  expect(terminal.complete('k get pods | gre').words).toEqual(['grep ']);
});

it('restores its state when reopened', async () => {
  const user = driver();
  await session(['ssh node01', 'cd /etc', 'false'], user);
  const again = new TerminalDriver(user.cluster.state, JSON.parse(JSON.stringify(user.terminal.state)));
  expect(again.terminal.prompt).toBe('candidate@node01:/etc$ ');
  expect(await again.type('history')).toBe(
    'candidate@node01:/etc$ history\n    1  cd /etc\n    2  false\n    3  history\n',
  );
});

it('preserves binary data in archives, pipes and containers', async () => {
  const user = driver();
  await session(
    [
      'k run web --image=nginx',
      'sleep 20',
      'head -c 300 /dev/urandom > bytes; printf "é\\n" > text; gzip -k text; mkdir here there',
    ],
    user,
  );
  const lines = [
    'tar czf all.tgz bytes text text.gz; tar xzf all.tgz -C here',
    'k cp all.tgz web:/tmp/; k exec web -- tar xzf /tmp/all.tgz -C /tmp; k exec web -- tar cf - -C /tmp bytes text text.gz | tar xf - -C there',
    'cmp bytes here/bytes && cmp bytes there/bytes && zcat there/text.gz | cmp - text && echo same',
  ];
  expect((await session(lines, user)).split('\n').at(-2)).toBe('same');
});

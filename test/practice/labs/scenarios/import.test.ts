// Reading a scenario's directory: errors in index.json, assets, courses, and what the scenario needs.
import { describe, expect, it } from 'vitest';
import { readScenarioOrCourse } from '#app/content/scenarios.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { formatPreflight } from '#app/ui/text/setup.ts';
import { loadPlayed, manifestOf, refusalOf, writeDirectory, writeScenario } from './fixture.ts';

const preflightOf = (directory: string): string[] => {
  const { source } = loadPlayed(directory);
  return source ? formatPreflight(source, loadTranslations('en')) : [];
};

describe('index.json', () => {
  it.each([
    ['', 'index.json is not valid JSON: the file is empty'],
    ['{\n  "title": "A",\n}', 'index.json is not valid JSON: Expected double-quoted property name at line 3, column 1'],
    [[], 'index.json is invalid: the top level: must be an object'],
    [{ title: 'A' }, 'index.json is invalid: details is missing, so the scenario has no steps'],
    [manifestOf({ steps: {} }), 'index.json is invalid: details.steps: must be an array'],
    [manifestOf({ steps: [null] }), 'index.json is invalid: details.steps[0]: must be an object'],
    [manifestOf({ steps: [{ title: 'A' }] }), 'index.json is invalid: details.steps[0]: text is missing'],
    [manifestOf({ steps: [{ text: 'a.md' }] }), 'index.json: details.steps[0].text: a.md was not found'],
    [
      manifestOf({ steps: [{ text: 'index.json', verify: 'v.sh' }] }),
      'index.json: details.steps[0].verify: v.sh was not found',
    ],
  ])('is refused with the cause: %j', (manifest, cause) => {
    expect(refusalOf(writeDirectory({ 'index.json': manifest }))).toBe(`Cannot play DIR: ${cause}.`);
  });

  it('must exist', () => {
    const directory = writeDirectory({ 'README.md': '' });
    expect(refusalOf(directory)).toBe(
      'Cannot play DIR: it contains no scenario. A scenario is a directory with an index.json or a lab.yaml.',
    );
    expect(refusalOf(`${directory}-gone`)).toBe('Cannot play DIR: the directory does not exist.');
  });

  it('may have the names of Katacoda, a byte order mark, and Windows line endings', () => {
    const manifest = manifestOf({ intro: { courseData: './setup.sh', code: 'show.sh', foreground: null } });
    const files = { 'index.json': `\ufeff${JSON.stringify(manifest)}`, 'setup.sh': 'a\r\nb\r\n', 'show.sh': '' };
    expect(loadPlayed(writeDirectory(files))).toMatchObject({
      intro: { background: 'setup.sh', foreground: 'show.sh' },
      files: { 'setup.sh': 'a\nb\n' },
    });
  });

  it('gets warnings for problems that leave the scenario playable', () => {
    const assets = { host01: [{ file: '*.txt', target: '/' }], host02: [{ file: 'a', target: '/' }] };
    expect(preflightOf(writeScenario({}, { intro: { background: 'gone.sh' }, assets }, 'ubuntu'))).toEqual([
      'Warning: The backend ubuntu is not supported: cka-lab simulates only kubeadm clusters. The scenario runs on one instead, and may not work.',
      'Warning: index.json: details.intro.background: gone.sh was not found.',
      'Warning: The asset *.txt matches no file in assets/.',
      'Warning: The assets for host02 were not copied, because there is no such host.',
    ]);
  });

  it('cannot name a page that is too large', () => {
    expect(refusalOf(writeScenario({ 'step.md': 'a'.repeat(600_000) }))).toBe(
      'Cannot play DIR: index.json: details.steps[0].text: step.md is larger than 128 KiB.',
    );
  });
});

describe('assets', () => {
  const files = { 'assets/a.yaml': '', 'assets/app/b.json': '', 'assets/app/etc/c.json': '', 'beside.txt': '' };

  it.each([
    ['a.yaml', '~/', ['/root/a.yaml']],
    ['*', '/all', ['/all/a.yaml']],
    ['**', 'copy', ['/root/copy/a.yaml', '/root/copy/app/b.json', '/root/copy/app/etc/c.json']],
    ['**/*.json', '/', ['/app/b.json', '/app/etc/c.json']],
    ['a?p/*/*.*', '/opt', ['/opt/app/etc/c.json']],
    ['app/etc', '/opt', ['/opt/app/etc/c.json']],
    ['beside.txt', '~', ['/root/beside.txt']],
  ])('%s in %s', (file, target, paths) => {
    const { hostFiles = [] } = loadPlayed(writeScenario(files, { assets: { host01: [{ file, target }] } }));
    expect(hostFiles.filter((entry) => entry.file in files).map(({ path }) => path)).toEqual(paths);
  });
});

describe('a course', () => {
  const scenario = (title: string) => ({ ...manifestOf({}), title });
  const entriesOf = (files: Record<string, unknown>) => {
    const found = readScenarioOrCourse(writeDirectory(files));
    return 'course' in found ? found.course.entries.map(({ path, title, error }) => [path, title, error]) : [];
  };

  it('follows structure.json', () => {
    const items = [{ path: 'b', title: 'First' }, { path: 'group' }, { path: 'gone' }];
    const files = { 'a/index.json': scenario('A'), 'b/index.json': scenario('B'), 'group/c/index.json': scenario('C') };
    expect(entriesOf({ 'structure.json': { items }, ...files })).toEqual([
      ['b', 'First', undefined],
      ['group/c', 'C', undefined],
      ['gone', 'gone', 'gone/index.json was not found'],
    ]);
  });

  it('is otherwise the scenarios in its directory, in natural order', () => {
    expect(entriesOf({ '10/index.json': scenario('Ten'), '2/index.json': '', 'images/a.png': '' })).toEqual([
      ['2', '2', 'index.json is not valid JSON: the file is empty'],
      ['10', 'Ten', undefined],
    ]);
  });
});

describe('the preflight list', () => {
  it('names what scripts and runnable blocks need', () => {
    const script = `VERSION=1.2
curl -sL "https://github.com/acme/tool/releases/download/v\${VERSION}/tool.tgz" | tar xz
ssh node01 'sudo -E trivy image nginx'
found=$(timeout 5 frobnicate --all)
apt-get install -y jq sshpass
helm repo add bitnami https://charts.bitnami.com/bitnami
helm install queue bitnami/kafka
kubectl run model --image=ollama/ollama`;
    const text =
      '`docker ps`{{exec}}\n\n```\nkubectl apply -f https://files.acme.dev/app.yaml\ntrivy --help\n```{{exec}}';
    expect(preflightOf(writeScenario({ 'background.sh': script, 'step.md': text }))).toEqual([
      'This scenario needs the following, which cka-lab does not simulate:',
      '  program trivy (background.sh, step 1)',
      '  program frobnicate (background.sh)',
      '  program docker (step 1)',
      '  URL https://github.com/acme/tool/releases/download/v1.2/tool.tgz (background.sh)',
      '  URL https://files.acme.dev/app.yaml (step 1)',
      '  package sshpass (background.sh)',
      '  chart bitnami/kafka (background.sh)',
      '  image ollama/ollama',
    ]);
  });

  it('ignores prose, comments, containers, and what the scenario provides', () => {
    const script = `# docker is not needed: https://github.com/acme/tool
greet() { echo "see https://github.com/acme/tool"; }
greet; bake; command -v podman
printf '#!/bin/sh\\n' > /usr/local/bin/own; own
cat > notes.txt <<EOF
git clone https://github.com/acme/tool
EOF
kubectl exec db -- psql -c 'select 1'
kubectl create ingress shop --rule='shop.acme.com/*=shop:80'
curl https://shop.acme.com/ http://shop.default:8080/index.php http://localhost:30080
kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml`;
    const text = `Use \`git\` or [Docker](https://docker.com).

\`kubectl exec -it db -- sh\`{{exec}} and then \`psql\`{{exec}}. Copy \`oven\`{{copy}}.

\`\`\`
docker ps
\`\`\``;
    const files = { 'background.sh': script, 'step.md': text, 'assets/bake': '' };
    expect(preflightOf(writeScenario(files, { assets: { host01: [{ file: 'bake', target: '/bin' }] } }))).toEqual([]);
  });
});

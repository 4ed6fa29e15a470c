// Verifies the documentation: on a new cluster, every manifest and command of a page works as written, in order.
import { describe, expect, it } from 'vitest';
import { readLabs, readPages } from '#app/content/labs.ts';
import { getChosenRelease } from '#app/content/release.ts';
import { Cluster } from '#cluster/index.ts';
import {
  codeBlockHost,
  type DocsPage,
  LabError,
  loadPage,
  manifestFileName,
  type PagePart,
  searchPages,
  splitPageParts,
} from '#practice/labs/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { initialClusterState } from './learner.ts';

const pages = readPages();
const file = 'labs/pages/storage/claims.md';

/**
 * Expected stderr output: logs, openssl's progress dots, empty-list notices, Pods ignored by drain, and the rollout
 * undo warning.
 */
const harmless =
  /^([IW]\d{4} |\{"level":"info"|\S+\tinfo\t|time=\S+ level=info |[-.+*]+$|No (resources|events) found|Warning: (ignoring DaemonSet-managed Pods: |resource deployments\/\S+ was previously managed)).*\n/gm;

/** Milliseconds the user spends reading before copying the next snippet. */
const readingTimeMs = 30_000;

/**
 * Returns the script for a snippet, as in the app: a manifest is saved in the home directory and applied, and commands
 * run on the host named in their code fence.
 */
function scriptFor(page: DocsPage, part: PagePart): string | undefined {
  const { fence, text } = part;
  const name = manifestFileName(page, text);
  if (fence === 'yaml') return `cat > ${name} <<'TYPED'\n${text}TYPED\nkubectl apply -f ${name}\n`;
  const machine = codeBlockHost(part);
  if (machine) return `cat > typed.sh <<'TYPED'\nset -e\n${text}TYPED\nssh ${machine} bash < typed.sh\n`;
  return fence === 'bash' ? `set -e\n${text}` : undefined;
}

/** Returns a page's parts, preceded by those of its prerequisite pages. */
const partsWithPrerequisites = (page: DocsPage): PagePart[] => [
  ...pages.filter(({ id }) => id === page.after).flatMap(partsWithPrerequisites),
  ...splitPageParts(page),
];

for (const page of pages)
  describe(`'${page.id}'`, () => {
    it('works as written', async () => {
      const cluster = new Cluster(initialClusterState(page.profile, getChosenRelease()), false);
      for (const part of partsWithPrerequisites(page)) {
        const script = scriptFor(page, part);
        if (script === undefined) continue;
        const { status, stdout, stderr } = await runScript(cluster, script);
        expect({ status, stderr: stderr.replace(harmless, '') }, `${part.text}\n${stdout}`).toEqual({
          status: 0,
          stderr: '',
        });
        if (part.fence === 'yaml') expect(stdout).toMatch(/^(\S+ (created|configured|unchanged)\n)+$/);
        cluster.advance(cluster.now + readingTimeMs);
      }
    });
  });

it('covers every competency, and labs list their pages when a competency has several', () => {
  const labs = readLabs();
  const about = (competency: string): string[] =>
    pages.filter((page) => page.competency === competency).map(({ id }) => id);
  expect(labs.filter(({ competency }) => about(competency).length === 0).map(({ competency }) => competency)).toEqual(
    [],
  );
  expect(labs.filter((lab) => !lab.pages && about(lab.competency).length > 1).map(({ id }) => id)).toEqual([]);
  const known = new Set(labs.map(({ competency }) => competency));
  expect(
    pages
      .filter(({ competency, group }) => (competency === undefined ? group !== 'kubectl' : !known.has(competency)))
      .map(({ id }) => id),
  ).toEqual([]);
});

it('page IDs are unique and YAML fits in 80 columns', () => {
  const names = pages.map(({ id }) => id);
  expect(names.filter((id, i) => names.indexOf(id) !== i)).toEqual([]);
  const long = pages.flatMap((page) =>
    splitPageParts(page)
      .filter(({ fence }) => fence?.startsWith('yaml'))
      .flatMap(({ text }) => text.split('\n').filter((line) => line.length > 76))
      .map((line) => `${page.id}: ${line}`),
  );
  expect(long).toEqual([]);
});

describe('search', () => {
  it.each([
    ['network policy', 'network-policies', undefined],
    ['network-policies', 'network-policies', undefined],
    ['netpol', 'network-policies', undefined],
    ['networkpolicies', 'network-policies', undefined],
    ['ipBlock', 'network-policies', '- ipBlock:'],
    ['pvc', 'persistent-volumes', undefined],
    ['storageclass', 'storage-classes', undefined],
    ['volumeName', 'persistent-volumes', expect.stringMatching(/^volumeName in a PVC selects a specific PV/)],
    ['restore etcd', 'etcd-backup', undefined],
    ['can-i', 'rbac', undefined],
    ['default deny', 'network-policies', undefined],
    ['service', 'services', undefined],
    ['vim', 'vim', undefined],
    ['architecture', 'architecture', undefined],
    ['scheduler', 'architecture', undefined],
    ['pause container', 'architecture', undefined],
    ['raft', 'high-availability', undefined],
    ['exam tips', 'exam-technique', undefined],
    ['tls', 'ingress', undefined],
    ['netwrok polcy', 'network-policies', undefined],
    ['statfulset', 'statefulsets', undefined],
    ['/tolerat', 'taints', undefined],
  ])('finds %s in %s', (query, id, line) => {
    const [first] = searchPages(pages, query);
    expect([first?.page.id, first?.line]).toEqual([id, line]);
  });

  it.each([
    ['Extend the Kubernetes API with CustomResourceDefinitions', 'custom-resources'],
    ['Configure Liveness, Readiness and Startup Probes', 'probes'],
  ])('finds the page for the title %s', (query, id) => {
    expect(searchPages(pages, query)[0]?.page.id).toBe(id);
  });

  it.each([
    ["traffic only to pods on the client's node", 'services', /^internalTrafficPolicy/],
    ['same pod client', 'services', /^Send each client to the same Pod/],
    ['provisioned only when a pod needs', 'storage-classes', /^volumeBindingMode/],
  ])('finds the passage for the words of a task: %s', (query, id, line) => {
    const [first] = searchPages(pages, query);
    expect([first?.page.id, first?.line]).toEqual([id, expect.stringMatching(line)]);
  });

  it.each([
    ['preserve source ip', 'services'],
    ['API server no response', 'control-plane'],
    ['top pod containers', 'usage'],
    ['netpol zeppelin', 'network-policies'],
    ['do not renew the certificates in an upgrade', 'kubeadm-upgrade'],
  ])('is not misled by one word of "%s"', (query, id) => {
    expect(searchPages(pages, query)[0]?.page.id).toBe(id);
  });

  it('finds nothing for unknown words, and everything for no words', () => {
    expect(searchPages(pages, 'blimp zeppelin')).toEqual([]);
    expect(searchPages(pages, ' ')).toHaveLength(pages.length);
  });
});

describe('an invalid page', () => {
  const good = '---\ntitle: Claims\n---\nA claim.\n\n```yaml\nkind: Pod\n```\n';
  const faults = (text: string, path = file): readonly string[] => {
    try {
      loadPage(path, text);
      return [];
    } catch (error) {
      if (error instanceof LabError) return error.faults;
      throw error;
    }
  };

  it('is reported with the error position', () => {
    expect(loadPage(file, good)).toEqual({
      id: 'claims',
      group: 'storage',
      title: 'Claims',
      profile: 'standard',
      keywords: [],
      text: 'A claim.\n\n```yaml\nkind: Pod\n```',
    });
    expect(faults('A claim.')).toEqual([
      `${file}:1:1: a page must start with YAML front matter between two lines of three dashes`,
    ]);
    expect(faults(good.replace('title: Claims', 'title: Claims\nauthor: me'))).toEqual([
      `${file}:3:1: unknown field author`,
    ]);
    expect(faults(good.replace('```\n', ''))).toEqual([`${file}:6:1: unterminated code fence`]);
    expect(faults(good, 'labs/pages/disks/claims.md')).toEqual([
      expect.stringMatching(
        /^labs\/pages\/disks\/claims.md: the directory must be one of kubectl, cluster-architecture, /,
      ),
    ]);
  });
});

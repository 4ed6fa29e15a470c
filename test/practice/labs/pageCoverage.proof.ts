// Docs is the only help in a test or an exam, so the pages that it offers must show what a solution writes.
import { expect, it } from 'vitest';
import { readLabs, readPages } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { formatPageText } from '#app/ui/text/docsPage.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { generateTask } from '#practice/families/index.ts';
import type { DocsPage, Lab } from '#practice/labs/index.ts';
import { DocsCatalog } from '#practice/session/docsCatalog.ts';
import { tasksOfShapes } from '../families/seeds.ts';
import { listNeededOptions, listNeededTerms, listUnexplained } from './neededTerms.ts';

const docs = new DocsCatalog({ pages: readPages });

/** The fields of the operator of the chart `keeper`. Reading them from its CRD is part of the task. */
const customFields = ['members', 'seal', 'audit', 'reads'];

const closeSections = (page: DocsPage): DocsPage => ({
  ...page,
  text: formatPageText(page, true, loadTranslations('en')),
});

function listGaps(lab: Lab): string[] {
  const terms = [...listNeededTerms(lab), ...listNeededOptions(lab)].filter((term) => !customFields.includes(term));
  const offers = { practice: docs.forTask(lab), exam: docs.linkedBy(lab.docs ?? []).map(closeSections) };

  return Object.entries(offers).flatMap(([mode, pages]) =>
    listUnexplained(terms, pages).map((term) => `${lab.id} (${mode}): ${term} is not in ${pages.map(({ id }) => id)}`),
  );
}

it('finds the terms that a solution writes, unless the task or the setup shows them', () => {
  const solution = [
    'kubectl annotate sc fast storageclass.kubernetes.io/is-default-class=true',
    `kubectl patch svc web -p '{"spec": {"type": "NodePort", "ports": [{"nodePort": 30080}]}}'`,
    `yq -i '.spec.minReadySeconds = 5' web.yaml`,
    'kubectl get pods -o jsonpath={..podIP} > ips.txt',
  ].join('\n');
  const lab = { task: 'Change the type, and set `nodePort`.', files: { 'a.yaml': 'spec:\n  ports: []' }, prepare: [] };

  expect(listNeededTerms({ ...lab, solution })).toEqual([
    'type',
    'minReadySeconds',
    'storageclass.kubernetes.io/is-default-class',
  ]);
});

it('finds the flags and subcommands that a task only describes', () => {
  const solution = [
    'ssh node01 sudo kubeadm init phase certs apiserver --apiserver-cert-extra-sans=api.lab',
    `sudo sed -i 's/--profiling=true/--event-ttl=2h/' kube-apiserver.yaml`,
    'kubectl expose deployment web --target-port=80',
    'helm uninstall web --keep-history --wait',
  ].join('\n');
  const lab = { task: 'Use `--wait`.', files: { 'a.yaml': '- --profiling=true' }, prepare: [] };

  expect(listNeededOptions({ ...lab, solution })).toEqual([
    'kubeadm init phase certs',
    '--apiserver-cert-extra-sans',
    '--event-ttl',
    'helm uninstall',
    '--keep-history',
  ]);
});

it('names only existing pages in seeAlso', () => {
  const ids = readPages().map(({ id }) => id);
  expect(readPages().flatMap(({ seeAlso = [] }) => seeAlso.filter((id) => !ids.includes(id)))).toEqual([]);
});

it('covers every lab', () => expect(readLabs().flatMap(listGaps)).toEqual([]));

it.each(listTaskFamilies().map(({ id }) => id))('covers every shape of %s', { tags: ['nightly'] }, (family) => {
  expect(tasksOfShapes(family).map(generateTask).flatMap(listGaps)).toEqual([]);
});

// The goal `etcd-backup`: save a snapshot. `etcdRestore.ts` shares its paths and its documentation link.
import { expectThat, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { namespaceNames } from '../names.ts';
import { onHost, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy } from '../text.ts';
import { describeFile, etcdctl, linesOf } from './common.ts';

export const host = 'controlplane';
export const manifest = '/etc/kubernetes/manifests/etcd.yaml';
export const directory = '/srv/backup';
export const toolsSentence = '`etcdctl` and `etcdutl` are installed on `controlplane`.';

export const etcdLink = (section: string) =>
  kubernetesDocs(
    'Operating etcd clusters for Kubernetes',
    'tasks/administer-cluster/configure-upgrade-etcd',
    'etcd backup',
    section,
  );

/** Selects the hash, the revision and the number of keys in `etcdutl snapshot status -w table`. */
export const tableOfStatus = '^([|│](?:[^|│]+[|│]){3})';

const statusFields = {
  revision: { subject: 'revision', key: 'revision', column: 2 },
  keys: { subject: 'total number of keys', key: 'totalKey', column: 3 },
};

interface BackupSpec {
  name: string;
  namespace: string;
  /** etcd listens for clients on a port other than 2379. */
  hasOtherPort: boolean;
  /** Begins the name of the answer file. */
  filePrefix: string;
  report?: keyof typeof statusFields;
}

function reportStatus(path: string, report: keyof typeof statusFields, fileName: string): Subtask {
  const { subject, key, column } = statusFields[report];
  const file = `${directory}/${fileName}`;
  const save = (snapshot: string, field: number): string =>
    onHost(host, `sudo etcdutl snapshot status ${snapshot} | cut -d, -f${field} | sudo tee ${file}`);
  return {
    id: 'status',
    steps: [`Write only the ${subject} of that snapshot to ${code(file)} on the same node.`],
    passage: 'etcd-backup#save-a-snapshot',
    checks: [
      {
        id: 'status',
        kind: 'host',
        needs: ['snapshot'],
        title: `${fileName} contains the ${subject} of the snapshot`,
        why: 'Reading the status of a snapshot verifies that the file can be used.',
        weight: 30,
        host,
        run: { actual: `etcdutl snapshot status ${path} -w json | jq -j .${key}` },
        conditions: [
          {
            that: `actual.stdout != "" && ${linesOf(file)} == [actual.stdout]`,
            expect: `only the ${subject} of the new snapshot`,
            found: describeFile(file),
          },
        ],
      },
    ],
    run: script(
      stepComment(
        `Write the ${subject} to the file`,
        `Without \`-w table\`, the values are separated by commas, and \`cut\` selects number ${column}. You can also copy the value.`,
      ),
      withOutput(onHost(host, `sudo etcdutl snapshot status ${path} -w table`), tableOfStatus),
      save(path, column),
    ),
    verify: onHost(host, `sudo cat ${file}`),
    wrong: [
      taskScript(
        'hash',
        'You wrote the hash, which is the first column of the snapshot status, instead of the requested value.',
        save(path, 1),
      ),
      taskScript(
        'old',
        'You read the status of the old snapshot instead of the new one.',
        save(`${directory}/last-week.db`, column),
      ),
    ],
    hint: '`etcdutl snapshot status FILE -w table` labels the values.',
    explanation: '`etcdutl snapshot status` reads the file directly, so it needs no endpoint or certificates.',
  };
}

function listSnapshotChecks(path: string, namespace: string): TaskCheck[] {
  return [
    {
      id: 'snapshot',
      kind: 'host',
      title: 'The file is a snapshot of the current cluster state',
      why: 'A copy of the live database file has no integrity hash, and an old snapshot lacks the recent changes.',
      weight: 70,
      host,
      run: {
        restored: `etcdutl snapshot restore ${path} --data-dir /tmp/snapshot-check`,
        revision: `etcdutl snapshot status ${path} -w json | jq -j .revision`,
      },
      with: { marker: { resource: 'configmaps', namespace, name: 'settings', when: 'start' } },
      conditions: [
        {
          that: 'restored.status == 0',
          expect: `a restorable snapshot at ${path}`,
          found: `"${path}" in host.files ? "the file is not a valid snapshot" : "the file does not exist"`,
        },
        expectThat(
          'restored.status != 0 || int(revision.stdout) >= int(marker.metadata.resourceVersion)',
          `the current cluster state in ${path}`,
          'an outdated snapshot',
        ),
      ],
    },
  ];
}

const listBackupMistakes = (path: string): Subtask['wrong'] => [
  taskScript(
    'old',
    'You copied the old snapshot instead of saving a new one from the running etcd.',
    onHost(host, `sudo cp ${directory}/last-week.db ${path}`),
  ),
  taskScript(
    'copy',
    'You copied the live database file instead of saving a snapshot with `etcdctl snapshot save`.',
    onHost(host, `sudo cp /var/lib/etcd/member/snap/db ${path}`),
  ),
];

const inspectEtcd = (hasOtherPort: boolean): string =>
  script(
    stepComment(
      'Look up the client URL and the certificates of etcd',
      hasOtherPort && 'This member does not listen on the default port, 2379.',
    ),
    withOutput(
      onHost(host, `sudo grep -e file= -e listen-client ${manifest}`),
      '--(?:cert-file|key-file|trusted-ca-file|listen-client-urls)',
    ),
  );

function buildBackupTask({ name, namespace, hasOtherPort, filePrefix, report }: BackupSpec): TaskContent {
  const path = `${directory}/${name}.db`;
  const endpoint = `--endpoints https://127.0.0.1:${hasOtherPort ? 2479 : 2379}`;
  const save: Subtask = {
    id: 'snapshot',
    steps: [`Create a snapshot of the cluster's etcd, and save it to ${code(path)} on \`controlplane\`.`],
    passage: 'etcd-backup#save-a-snapshot',
    checks: listSnapshotChecks(path, namespace),
    inspect: inspectEtcd(hasOtherPort),
    run: script(
      stepComment('Save the snapshot', undefined, etcdLink('Backing up an etcd cluster')),
      withOutput(onHost(host, `sudo ${etcdctl} ${endpoint} snapshot save ${path} 2>&1`), '^Snapshot saved'),
    ),
    verify: withOutput(onHost(host, `sudo etcdutl snapshot status ${path} -w table`), tableOfStatus),
    also: [
      taskScript(
        'client',
        "Uses the API server's client certificate for etcd.",
        onHost(
          host,
          `sudo ${etcdctl.replaceAll('etcd/server', 'apiserver-etcd-client')} ${endpoint} snapshot save ${path} 2>&1`,
        ),
      ),
    ],
    wrong: listBackupMistakes(path),
    hint: '`etcdctl snapshot save` needs `--endpoints`, `--cacert`, `--cert` and `--key`.',
    explanation:
      'etcd requires a client certificate from its own CA. A copy of its live database file is not a snapshot, because it can be inconsistent and has no integrity hash.',
  };
  return composeTask([save, report && reportStatus(path, report, `${filePrefix}-${report}.txt`)], {
    profile: 'solo',
    exemptions: [
      { proof: 'verification', scripts: ['snapshot-copy.sh'], reason: 'Only a restore detects the missing checksum.' },
    ],
    verify: stepComment(
      `Verify the ${report ? 'files' : 'snapshot'}`,
      report && 'The number in the file must be the one in the requested column.',
    ),
    host,
    context: ['A current backup of the cluster state is required before maintenance.', toolsSentence],
    docs: [etcdLink('Backing up an etcd cluster')],
    hints: [gradedBy(`The static Pod manifest ${code(manifest)} shows how to reach etcd.`, 'snapshot')],
    prepare: [
      onHost(host, `mkdir ${directory} && ${etcdctl} snapshot save ${directory}/last-week.db`),
      `kubectl create namespace ${namespace}`,
      `kubectl create configmap settings -n ${namespace} --from-literal=mode=live`,
      ...(hasOtherPort
        ? [
            onHost(host, `sed -i s/:2379/:2479/g ${manifest} /etc/kubernetes/manifests/kube-apiserver.yaml`),
            'sleep 120',
          ]
        : []),
    ],
  });
}

export const backupGoal = defineGoal<BackupSpec>({
  id: 'etcd-backup',
  levels: [1, 2],
  draw: (draw, level) => ({
    name: draw.pick(['before-upgrade', 'etcd-snapshot', 'maintenance', 'cluster-state']),
    namespace: draw.name(namespaceNames),
    hasOtherPort: level === 2 && draw.chance(),
    filePrefix: draw.fork('file').pick(['snapshot', 'backup', 'etcd', 'db', 'status', 'saved']),
    ...((level === 2 || draw.chance(0.3)) && { report: draw.pick(['revision', 'keys']) }),
  }),
  outline: ({ hasOtherPort, report }) => ({
    title: 'Back up etcd to a snapshot',
    skills: ['etcd-backup'],
    minutes: 4 + (report ? 1 : 0) + (hasOtherPort ? 1 : 0),
    shape: [hasOtherPort && 'endpoint', report],
  }),
  build: buildBackupTask,
});

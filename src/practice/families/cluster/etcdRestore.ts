// The goal `etcd-restore`: restore the right snapshot, and make etcd use it.
import { expectThat, expectValue, type TaskCheck } from '../checks.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { coreManifest, namespaceManifest } from '../manifests.ts';
import { namespaceNames, neutralNames, serverNames } from '../names.ts';
import { onHost, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy } from '../text.ts';
import { etcdctl } from './common.ts';
import { directory, etcdLink, host, manifest, tableOfStatus, toolsSentence } from './etcd.ts';

interface RestoreSpec {
  namespace: string;
  configMap: string;
  /** The first is older, and exists only if the user must choose. */
  snapshots: [string, string];
  mustChoose: boolean;
  /** Without it, the restored data must be in the original directory. */
  dataDirectory?: string;
}

const originalDirectory = '/var/lib/etcd';
const savedDirectory = '/var/lib/etcd-old';

function createPreviousDataCheck({ snapshots, dataDirectory }: RestoreSpec): TaskCheck {
  const kept = dataDirectory ? originalDirectory : savedDirectory;
  const status = (path: string): string => `etcdutl snapshot status ${path} -w json | jq -j .revision`;
  return {
    id: 'previous',
    kind: 'host',
    title: 'The previous data is preserved',
    why: 'The previous data directory is the only way back if the snapshot turns out to be the wrong one.',
    weight: 15,
    host,
    kept: dataDirectory !== undefined,
    run: { previous: status(`${kept}/member/snap/db`), snapshot: status(`${directory}/${snapshots[1]}.db`) },
    conditions: [
      expectThat(
        `"${kept}/member/snap/db" in host.files && (previous.stdout == "" || int(previous.stdout) > int(snapshot.stdout))`,
        `the previous database in ${kept}`,
        'it is missing or was replaced',
      ),
    ],
  };
}

function listRestoreChecks(spec: RestoreSpec): TaskCheck[] {
  const { namespace, configMap, dataDirectory } = spec;
  return [
    {
      id: 'restored',
      kind: 'converge',
      title: 'The cluster serves the data of the snapshot',
      why: 'A restored directory has no effect until etcd runs with it.',
      weight: 60,
      resource: 'configmaps',
      namespace,
      name: configMap,
      with: { marker: { resource: 'configmaps', namespace, name: 'release-notes' } },
      within: 180,
      conditions: [
        expectValue('object.data.edition', '2', 'the latest edition in the ConfigMap'),
        expectThat(
          'object.metadata.creationTimestamp <= marker.metadata.creationTimestamp',
          'the original ConfigMap from the snapshot',
          'the ConfigMap was recreated',
        ),
      ],
    },
    {
      id: 'directories',
      kind: 'host',
      title: 'etcd uses the restored data',
      why: 'A restored directory has no effect until the etcd Pod mounts it as its data directory.',
      weight: 25,
      host,
      within: 90,
      kept: dataDirectory === undefined,
      conditions: [
        {
          that: `host.processes.etcd.hostPaths["data-dir"] == "${dataDirectory ?? originalDirectory}"`,
          expect: `etcd using the host directory ${dataDirectory ?? originalDirectory}`,
          found:
            '"etcd" in host.processes ? host.processes.etcd.hostPaths[?"data-dir"].orValue("a directory inside the container") : "etcd is not running"',
        },
      ],
    },
    createPreviousDataCheck(spec),
  ];
}

function formatDataRestore({ dataDirectory }: RestoreSpec, snapshot: string, omitted?: 'switch' | 'keep'): string {
  const restore = `sudo etcdutl snapshot restore ${directory}/${snapshot}.db --data-dir ${dataDirectory ?? originalDirectory} 2>&1`;
  const docs = etcdLink('Restoring an etcd cluster');
  const switches = omitted !== 'switch';
  return dataDirectory
    ? script(
        stepComment(
          'Restore the snapshot to the new directory',
          '`etcdutl` works on files, so it needs no endpoint or certificates.',
          docs,
        ),
        onHost(host, restore),
        stepComment(
          'Mount that directory in the etcd Pod',
          'Change only the `hostPath`. `--data-dir` is a path inside the container.',
        ),
        switches && onHost(host, `sudo sed -i "s,path: ${originalDirectory}$,path: ${dataDirectory}," ${manifest}`),
        omitted === 'keep' && onHost(host, `sleep 30; sudo rm -r ${originalDirectory}`),
      )
    : script(
        stepComment('Stop etcd', 'The kubelet stops a static Pod when its manifest is removed.'),
        onHost(host, `sudo mv ${manifest} /root/ && sleep 30`),
        stepComment(
          'Move the data away, and restore the snapshot',
          '`etcdutl` works on files, so it needs no endpoint or certificates.',
          docs,
        ),
        onHost(
          host,
          omitted === 'keep' ? `sudo rm -r ${originalDirectory}` : `sudo mv ${originalDirectory} ${savedDirectory}`,
          restore,
        ),
        stepComment('Start etcd again'),
        switches && onHost(host, `sudo mv /root/etcd.yaml ${manifest}`),
      );
}

const withComponentsStopped = (...commands: string[]): string =>
  script(
    stepComment(
      'Stop the API server, the controller manager and the scheduler',
      'They cache objects, so an API server that keeps running can list the old data for minutes after the restore.',
    ),
    onHost(host, 'sudo mv /etc/kubernetes/manifests/kube-*.yaml /etc/kubernetes/'),
    'sleep 20',
    ...commands,
    'sleep 20',
    stepComment(
      'Start the components again, and restart the kubelet',
      'Do this when `sudo crictl ps` shows the new etcd container. Each kubelet has a cache too, so on a real cluster, restart it on every node.',
    ),
    onHost(host, 'sudo mv /etc/kubernetes/kube-*.yaml /etc/kubernetes/manifests/', 'sudo systemctl restart kubelet'),
    'sleep 60',
  );

const formatRestore: typeof formatDataRestore = (...args) => withComponentsStopped(formatDataRestore(...args));

function listRestoreMistakes(spec: RestoreSpec): Subtask['wrong'] {
  const {
    snapshots: [older, newer],
    mustChoose,
  } = spec;
  return [
    taskScript(
      'unused',
      'You restored the data, but did not start etcd with it.',
      formatRestore(spec, newer, 'switch'),
    ),
    taskScript(
      'deleted',
      'You deleted the previous data directory, which must be kept.',
      formatRestore(spec, newer, 'keep'),
    ),
    mustChoose &&
      taskScript(
        'older',
        'You restored the older snapshot instead of the one that the task names.',
        formatRestore(spec, older),
      ),
  ];
}

function restoreSnapshot(spec: RestoreSpec): Subtask {
  const { snapshots, mustChoose, dataDirectory } = spec;
  const [, newer] = snapshots;
  return {
    id: 'restore',
    steps: [
      !dataDirectory &&
        gradedBy(
          `Move the current data directory of etcd, ${code(originalDirectory)}, to ${code(savedDirectory)}.`,
          'previous',
        ),
      gradedBy(
        `Restore ${mustChoose ? 'the snapshot with the higher revision' : 'the snapshot'} to ` +
          `${dataDirectory ? `the new data directory ${code(dataDirectory)}, and configure etcd to use it` : code(originalDirectory)}. ` +
          'Ensure that the API server is working, and that the ConfigMap is available again.',
        'restored',
        'directories',
      ),
    ],
    passage: 'etcd-backup#restore-a-snapshot',
    checks: listRestoreChecks(spec),
    ...(mustChoose && {
      inspect: script(
        stepComment('Compare the revisions of the snapshots', `${code(`${newer}.db`)} has the higher revision.`),
        onHost(host, `sudo ls ${directory}`),
        ...snapshots
          .toSorted()
          .map((name) =>
            withOutput(onHost(host, `sudo etcdutl snapshot status ${directory}/${name}.db -w table`), tableOfStatus),
          ),
      ),
    }),
    run: formatRestore(spec, newer),
    verify: onHost(
      host,
      `kubectl get configmap ${spec.configMap} -n ${spec.namespace} -o jsonpath={.data}`,
      `ls -d ${originalDirectory}*`,
    ),
    also: [
      dataDirectory !== undefined &&
        taskScript(
          'all-paths',
          'Also changes `--data-dir` and the mount path.',
          withComponentsStopped(
            formatDataRestore(spec, newer, 'switch'),
            onHost(host, `sudo sed -i s,${originalDirectory},${dataDirectory}, ${manifest}`),
          ),
        ),
    ],
    wrong: listRestoreMistakes(spec),
    breaks: { '*': ['restored'], deleted: ['previous'] },
    hint: dataDirectory
      ? `Change the \`hostPath\` of the data volume in ${code(manifest)}.`
      : 'To stop etcd, move its manifest out of `/etc/kubernetes/manifests`. Move it back after the restore.',
    explanation:
      '`etcdutl snapshot restore` only writes a data directory, which has no effect until etcd starts with it. The whole cluster then returns to the time of the snapshot, and all later changes are lost.',
  };
}

function buildRestoreTask(spec: RestoreSpec): TaskContent {
  const { namespace, configMap, snapshots, mustChoose, dataDirectory } = spec;
  const [older, newer] = snapshots;
  const save = (name: string): string =>
    onHost(host, `mkdir -p ${directory} && ${etcdctl} snapshot save ${directory}/${name}.db`);
  const subtask = restoreSnapshot(spec);
  return composeTask([subtask], {
    profile: 'solo',
    verify: stepComment(
      'Verify that the ConfigMap is back',
      'Read its data too, because an older snapshot has an older edition. The previous data directory must still exist.',
    ),
    host,
    context: [
      `The ConfigMap ${code(configMap)} in namespace ${code(namespace)} was deleted by accident.`,
      mustChoose
        ? `Two etcd snapshots from before the deletion are in ${code(directory)}.`
        : `The etcd snapshot ${code(`${directory}/${newer}.db`)} was taken before the deletion.`,
      toolsSentence,
    ],
    constraints: [
      dataDirectory !== undefined &&
        `Do not delete or overwrite the original data directory, ${code(originalDirectory)}.`,
    ],
    docs: [etcdLink('Restoring an etcd cluster')],
    hints: [
      gradedBy(
        '`etcdutl snapshot restore FILE --data-dir DIRECTORY` creates a data directory from a snapshot. Stop the API server and the other components during the restore.',
        'restored',
      ),
    ],
    setup: [namespaceManifest(namespace), coreManifest('ConfigMap', configMap, namespace, { data: { edition: '1' } })],
    prepare: [
      mustChoose && save(older),
      `kubectl patch configmap ${configMap} -n ${namespace} -p '{"data":{"edition":"2"}}'`,
      `kubectl create configmap release-notes -n ${namespace}`,
      save(newer),
      mustChoose && onHost(host, `touch ${directory}/*.db`),
      'sleep 60',
      `kubectl delete configmap ${configMap} -n ${namespace}`,
    ],
  });
}

export const restoreGoal = defineGoal<RestoreSpec>({
  id: 'etcd-restore',
  levels: [2, 3],
  draw: (draw, level) => ({
    namespace: draw.name(namespaceNames),
    configMap: `${draw.name(serverNames)}-config`,
    snapshots: [draw.name(neutralNames), draw.name(neutralNames)],
    mustChoose: level === 3 || draw.chance(0.25),
    ...(draw.chance(0.6) && {
      dataDirectory: draw.pick(['/var/lib/etcd-restored', '/var/lib/etcd-from-backup', '/srv/etcd-data']),
    }),
  }),
  outline: ({ mustChoose, dataDirectory }) => ({
    title: 'Restore etcd from a snapshot',
    skills: ['etcd-backup', 'static-pods'],
    minutes: mustChoose ? 11 : 9,
    shape: [mustChoose && 'choose', dataDirectory ? 'new-directory' : 'in-place'],
  }),
  build: buildRestoreTask,
});

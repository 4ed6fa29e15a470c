// The goal `config-file`: change the NGINX configuration in a ConfigMap, so that the running Pods behave differently.
import { expectValue, objectCheck } from '../checks.ts';
import { appArguments, awaitApp, describeApp, drawTaskApp, showRollout, type TaskApp } from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { namespaceManifest, toYaml } from '../manifests.ts';
import { clientNames, containerPorts } from '../names.ts';
import { requireToPass } from '../points.ts';
import {
  adminKubectl,
  onHost,
  patchCommand,
  script,
  stepComment,
  tableColumns,
  taskScript,
  withOutput,
} from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, paragraph } from '../text.ts';
import { checkIdOf, createBehaviorCheck, listProtectiveChecks, listScaleCommands } from './configFileChecks.ts';
import {
  type ConfigFileSpec,
  createBackendChange,
  type DirectiveChange,
  drawCacheChange,
  drawTlsChange,
  listChanges,
  listObjects,
} from './nginxSite.ts';

/** An immutable ConfigMap is recreated from a saved copy. */
function editConfigMap(spec: ConfigFileSpec, changes: readonly DirectiveChange[], ...edits: string[]): string {
  const expressions = [
    ...changes.map(({ directive, value }) => `s,${directive} .*;,${directive} ${value};,`),
    ...edits,
  ];
  const get = `kubectl get configmap ${spec.configMap} -n ${spec.namespace} -o yaml`;
  const options = expressions.map((each) => `-e '${each}'`).join(' ');
  return spec.immutable === 'already'
    ? script(`${get} > configmap.yaml`, `sed -i ${options} configmap.yaml`, 'kubectl replace --force -f configmap.yaml')
    : `${get} | sed ${options} | kubectl replace -f -`;
}

const restartApp = (spec: TaskApp): string => `kubectl rollout restart ${appArguments(spec)}`;

const replacePods = (spec: ConfigFileSpec): string =>
  spec.immutable === 'already' ? script(...listScaleCommands(spec)) : restartApp(spec);

const cacheNote =
  'A kubelet caches an immutable ConfigMap while any Pod on its node uses it, so `rollout restart` would give the new Pods the old file.';

const formatCurl = ({ nodePort }: ConfigFileSpec, [options, path]: DirectiveChange['verify']): string =>
  `curl -k ${options}https://controlplane:${nodePort}${path}`;

function explainRefresh({ usesSubPath, immutable }: ConfigFileSpec): string {
  if (immutable === 'already') return `${cacheNote} In production, a new name for the ConfigMap avoids the outage.`;
  return usesSubPath
    ? 'The kubelet never updates a file that is mounted with `subPath`, so only new containers get the new configuration.'
    : 'The kubelet updates the files of a ConfigMap volume within about a minute, but NGINX does not watch them. It needs a reload in every Pod, or new Pods.';
}

function testChange(spec: ConfigFileSpec, { id, value, verify: [options, path] }: DirectiveChange): string {
  const curl = (flags: string): string => formatCurl(spec, [flags, path]).replace('-k', '-sSk');
  if (value === 'TLSv1.3') return script(`${curl(options)} 2>&1 || true`, curl('--tlsv1.3 '));
  if (id === 'tls') return script(curl('--tls-max 1.2 '), curl('--tlsv1.3 '));
  return withOutput(curl(options), id === 'cache' && 'Cache-Control');
}

function solveConfigFile(spec: ConfigFileSpec, edit: string): Pick<Subtask, 'inspect' | 'run' | 'verify'> {
  const { namespace, immutable, changed } = spec;
  const isKept = immutable === 'already';
  const note = paragraph(
    isKept &&
      'An immutable ConfigMap cannot be edited. `replace --force` deletes it and creates it again from the file.',
    changed.includes('tls') && '`ssl_protocols` lists every accepted version.',
    changed.includes('cache') && 'For `max-age`, multiply the minutes by 60.',
  );
  return {
    ...(changed.includes('backend') && {
      inspect: script(
        stepComment('Look up the port of the new Service'),
        withOutput(`kubectl get services -n ${namespace}`, tableColumns('PORT')),
      ),
    }),
    run: script(
      stepComment(
        isKept ? 'Recreate the ConfigMap with the new configuration' : 'Edit the configuration',
        note || undefined,
      ),
      edit,
      isKept
        ? stepComment('Stop all Pods, and then start new ones', cacheNote)
        : stepComment(
            'Restart the Deployment',
            'NGINX reads the file when it starts, and a change to a ConfigMap does not start a rollout.',
          ),
      replacePods(spec),
      showRollout(spec),
      'sleep 10',
    ),
    verify: script(...listChanges(spec).map((change) => testChange(spec, change))),
  };
}

function describeEdit(spec: ConfigFileSpec): string {
  const { configMap, immutable } = spec;
  const changes = listChanges(spec);
  const recreate = `${code(configMap)} to a file, and recreate it with \`kubectl replace --force -f\`. Then scale the Deployment to 0, and back when its Pods are gone.`;
  return paragraph(
    `Change ${changes.map(({ directive, value }) => `the line with ${code(directive)} to ${code(`${directive} ${value};`)}`).join(', and ')}.`,
    immutable === 'already' ? `Save ${recreate}` : 'Then run `kubectl rollout restart`.',
    immutable === 'afterward' && `If you have already made the ConfigMap immutable, instead save ${recreate}`,
  );
}

const replacePodsOtherwise = (spec: ConfigFileSpec, edit: string): ReturnType<typeof taskScript> =>
  spec.immutable === 'already'
    ? taskScript(
        'restart-kubelet',
        'Restarts the kubelet, which empties its cache, before a rolling restart.',
        edit,
        onHost('controlplane', 'sudo systemctl restart kubelet'),
        'sleep 10',
        restartApp(spec),
        awaitApp(spec),
      )
    : taskScript(
        'delete-pods',
        'Deletes the Pods, which the Deployment recreates.',
        edit,
        `kubectl delete pods -n ${spec.namespace} -l app=${spec.app}`,
      );

function changeConfiguration(spec: ConfigFileSpec): Subtask {
  const { app, namespace, usesSubPath, immutable } = spec;
  const changes = listChanges(spec);
  const edit = editConfigMap(spec, changes);
  const restart = script(replacePods(spec), awaitApp(spec));
  const isRefreshed = !usesSubPath && immutable !== 'already';
  const reload = `for pod in $(kubectl get pods -n ${namespace} -l app=${app} -o name); do kubectl exec -n ${namespace} $pod -- nginx -s reload 2>&1; done`;
  return {
    steps: [
      ...changes.map((change) => gradedBy(change.step, checkIdOf(spec, change))),
      gradedBy(
        `Ensure that all running Pods use the new configuration. One way to test it is ${code(formatCurl(spec, changes[0]?.verify ?? ['', '']))}${changes[0]?.value === 'TLSv1.3' ? ', which must fail' : ''}.`,
        'running',
      ),
    ],
    passage: 'configmaps#change-a-configmap',
    checks: [...changes.map((change) => createBehaviorCheck(spec, change)), createBehaviorCheck(spec)],
    breaks: { '*': ['running'], 'other-directive': ['constraints'] },
    ...solveConfigFile(spec, edit),
    also: [
      replacePodsOtherwise(spec, edit),
      isRefreshed &&
        taskScript(
          'reload',
          'Alternative: Wait about a minute until the kubelet has updated the file, and run `nginx -s reload` in each Pod with `kubectl exec`. Use this if the Pods must not be replaced.',
          edit,
          'sleep 90',
          reload,
        ),
    ],
    wrong: [
      taskScript('not-restarted', 'You changed the ConfigMap, but the running Pods keep the old settings.', edit),
      immutable === 'already' &&
        taskScript(
          'rolling-restart',
          "The Pods were replaced one by one, so the new ones got the kubelet's cached copy of the old ConfigMap.",
          edit,
          restartApp(spec),
          awaitApp(spec),
        ),
      !isRefreshed &&
        taskScript(
          'reload',
          'You reloaded NGINX, but the kubelet does not update this file in a running Pod.',
          edit,
          'sleep 90',
          reload,
        ),
      ...changes.map((own) => {
        const mistaken = changes.map((each) => (each === own ? { ...each, value: own.mistake[0] } : each));
        return {
          ...taskScript(own.id, own.mistake[1], editConfigMap(spec, mistaken), restart),
          breaks: [checkIdOf(spec, own)],
        };
      }),
      taskScript(
        'other-directive',
        'You also changed a directive that the task does not mention.',
        editConfigMap(spec, changes, 's,return 200,return 201,'),
        restart,
      ),
    ],
    hint: describeEdit(spec),
    explanation: explainRefresh(spec),
  };
}

function requireImmutable({ configMap, namespace, immutable }: ConfigFileSpec): Subtask {
  const target = `configmap ${configMap} -n ${namespace}`;
  const isKept = immutable === 'already';
  const check = objectCheck(
    { resource: 'configmaps', namespace, name: configMap },
    'immutable',
    'The ConfigMap is immutable',
    'An immutable ConfigMap is protected from accidental edits, and kubelets do not need to watch it.',
    expectValue(
      '"immutable: " + string(object.?immutable.orValue(false))',
      'immutable: true',
      'an immutable ConfigMap',
    ),
  );
  return {
    id: 'immutable',
    steps: [isKept ? 'Ensure that the ConfigMap is still immutable when you finish.' : 'Make the ConfigMap immutable.'],
    passage: 'configmaps#overview',
    checks: [{ ...check, ...(isKept && { kept: true, weight: 10 }) }],
    run: isKept
      ? ''
      : script(
          stepComment(
            'Make the ConfigMap immutable',
            'Do this last, because a later correction requires recreating it. See `kubectl explain configmap.immutable`.',
          ),
          patchCommand(target, { immutable: true }),
        ),
    verify: `kubectl get ${target} -o yaml | grep immutable`,
    wrong: [
      isKept
        ? taskScript(
            'dropped',
            'You recreated the ConfigMap without `immutable: true`.',
            `kubectl get ${target} -o yaml | grep -v ^immutable | kubectl replace --force -f -`,
          )
        : taskScript(
            'annotation',
            'You added an annotation instead of the field `immutable`.',
            `kubectl annotate ${target} immutable=true`,
          ),
    ],
    hint: '`immutable: true` is a top-level field of the ConfigMap, next to `data`.',
    explanation: [],
  };
}

function buildConfigFileTask(spec: ConfigFileSpec): TaskContent {
  const { app, namespace, configMap, immutable } = spec;
  const createSecret = [
    `openssl req -x509 -newkey rsa:2048 -nodes -days 365 -keyout /tmp/tls.key -out /tmp/tls.crt -subj /CN=${app}`,
    `${adminKubectl} create secret tls ${app}-tls -n ${namespace} --cert=/tmp/tls.crt --key=/tmp/tls.key`,
    'rm /tmp/tls.key /tmp/tls.crt',
  ];
  const section = `Update configuration via ${immutable === 'already' ? 'an immutable ConfigMap that is mounted as a volume' : 'a ConfigMap mounted as a Volume'}`;
  return composeTask([changeConfiguration(spec), immutable && requireImmutable(spec)], {
    profile: 'solo',
    host: 'controlplane',
    verify: stepComment(
      'Verify the behavior of the server',
      spec.changed.includes('tls') &&
        (spec.directives.tls.value === 'TLSv1.3'
          ? 'A client that is limited to TLS 1.2 must fail, and one with TLS 1.3 must succeed.'
          : 'Both TLS 1.2 and TLS 1.3 must succeed.'),
    ),
    namespace,
    setup: [namespaceManifest(namespace)],
    files: { 'application.yaml': toYaml(...listObjects(spec)) },
    prepare: [onHost('controlplane', createSecret.join(' && ')), 'kubectl create -f application.yaml'],
    context: [`The ${describeApp(spec)} runs NGINX.`],
    lead: `Update its configuration in the ${immutable === 'already' ? 'immutable ' : ''}ConfigMap ${code(configMap)}:`,
    constraints: [
      'Do not change other directives or the Services.',
      `Do not modify the Deployment, except to restart it${immutable ? ' or to scale it temporarily' : ''}.`,
    ],
    docs: [
      kubernetesDocs(
        'Updating Configuration via a ConfigMap',
        'tutorials/configuration/updating-configuration-via-a-configmap',
        'updating configuration configmap',
        section,
      ),
      immutable === 'afterward' &&
        kubernetesDocs('ConfigMaps', 'concepts/configuration/configmap', 'configmap', 'Immutable ConfigMaps'),
    ],
    minPoints: [requireToPass('running')],
    hints: [
      'The file already has a directive for each setting. After you edit it, consider when NGINX reads the file.',
    ],
    checks: listProtectiveChecks(spec),
    violations: [
      taskScript(
        'variable',
        'You triggered a rollout by changing the Pod template instead of restarting the Deployment.',
        `kubectl set env ${appArguments(spec)} RELOAD=1`,
      ),
    ],
  });
}

export const configFileGoal = defineGoal<ConfigFileSpec>({
  id: 'config-file',
  draw(draw, level) {
    const app = drawTaskApp(draw, level === 1 ? 1 : 2);
    const name = draw.name(clientNames);
    const oldPort = draw.pick(containerPorts);
    const old = { name: `${name}-v1`, port: oldPort };
    const next = { name: `${name}-v2`, port: draw.pick(containerPorts.filter((port) => port !== oldPort)) };
    const others = draw.sample(['cache', 'backend'], 1);
    const immutable = level === 3 ? 'already' : level === 2 && draw.chance(0.6) ? 'afterward' : undefined;
    const hasTwo = level === 3 || (level === 2 && !immutable);
    const changed: DirectiveChange['id'][] = hasTwo ? ['tls', ...others] : draw.chance(0.6) ? ['tls'] : others;
    return {
      ...app,
      configMap: `${app.app}-${draw.pick(['config', 'nginx', 'site'])}`,
      nodePort: draw.int(30100, 32700),
      directives: { tls: drawTlsChange(draw), cache: drawCacheChange(draw), backend: createBackendChange(old, next) },
      changed,
      backends: changed.includes('backend') ? [old, next] : [old],
      usesSubPath: level > 1 && draw.chance(),
      ...(immutable && { immutable }),
    };
  },
  outline: ({ changed, immutable, usesSubPath }) => ({
    title: 'Change a configuration file in a ConfigMap',
    skills: ['configmaps', 'rollouts'],
    minutes: 3 + changed.length + (immutable === 'already' ? 3 : immutable ? 2 : 1),
    shape: [...changed, immutable && `immutable-${immutable}`, usesSubPath && 'sub-path'],
  }),
  build: buildConfigFileTask,
});

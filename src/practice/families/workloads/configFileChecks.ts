// The checks of the goal `config-file`.

import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectNone, protectObjects, type TaskCheck } from '../checks.ts';
import { appArguments, deploymentTarget, type TaskApp } from '../deployment.ts';
import { adminKubectl } from '../scripts.ts';
import { type ConfigFileSpec, type DirectiveChange, fileName, httpsPort, listChanges } from './nginxSite.ts';

/** A kubelet drops its copy of an immutable ConfigMap only when no Pod on its node uses it. */
export const listScaleCommands = (spec: TaskApp, kubectl = 'kubectl'): string[] => [
  `${kubectl} scale ${appArguments(spec)} --replicas=0`,
  `${kubectl} wait pods -n ${spec.namespace} -l app=${spec.app} --for=delete --timeout=1m`,
  `${kubectl} scale ${appArguments(spec)} --replicas=${spec.replicas}`,
];

export const checkIdOf = ({ changed }: ConfigFileSpec, { id }: DirectiveChange): string =>
  id === changed[0] ? 'configured' : `configured-${id}`;

/** If NGINX does not start, only the text shows which change is right. */
const hasDirective = ({ directive, value }: DirectiveChange): string =>
  `nginxDirectives(config.data["${fileName}"]).filter(d, d.startsWith("${directive} ")) == ["${directive} ${value}"]`;

/** The distinct lines that a command of the check has printed, one for each Pod. */
const listResults = (command: string): string => `${command}.stdout.split("\\n").filter(line, line != "").distinct()`;

const isInEffect = ({ id, result }: DirectiveChange): string => `${listResults(id)} == ["${result}"]`;

/**
 * Tests one change on new Pods or, without `change`, all of them on the running Pods. A wrong value already fails its own
 * check. So if another change is in effect, the running Pods only have to behave like new ones.
 */
export function createBehaviorCheck(spec: ConfigFileSpec, change?: DirectiveChange): TaskCheck {
  const restarts = change !== undefined;
  const { app, namespace } = spec;
  const kubectl = `${adminKubectl} -n ${namespace}`;
  const slices = `${kubectl} get endpointslices -l kubernetes.io/service-name=${app} -o json`;
  const addresses = `${slices} | jq -r ".items[].endpoints[]? | select(.conditions.ready) | .addresses[0]"`;
  const changes = change ? [change] : listChanges(spec);
  const awaitPods = `sleep 5; ${kubectl} rollout status deployment ${app} --timeout=40s; sleep 5`;
  const replacePods = `${listScaleCommands(spec, adminKubectl).join('; ')}; ${awaitPods}`;
  const testPods = (suffix: string): Record<string, string> =>
    Object.fromEntries(
      changes.map(({ id, test }) => [
        `${id}${suffix}`,
        `for ip in $(${addresses}); do url=https://$ip:${httpsPort}; ${test}; done`,
      ]),
    );

  const conditions = changes.map((own): CheckCondition => {
    const { id, result } = own;
    const lines = listResults(id);
    const excuses = changes
      .filter((other) => other !== own)
      .map((other) => `${isInEffect(other)} && ${lines} == ${listResults(`${id}Restarted`)}`);
    return {
      that: [isInEffect(own), 'error.stdout != ""', ...excuses].join(' || '),
      expect: `every Pod ${result}`,
      found: `size(${lines}) == 0 ? "the Service has no ready Pod" : ${lines}.filter(line, line != "${result}").map(line, "a Pod " + line).join("; ")`,
      main: true,
    };
  });
  return {
    id: change ? checkIdOf(spec, change) : 'running',
    kind: 'host',
    title: restarts ? 'New Pods get the required configuration' : 'The running Pods use the required configuration',
    why: restarts
      ? 'Every new Pod reads the ConfigMap, so only a change to the ConfigMap lasts.'
      : 'Each running NGINX keeps the configuration that it read when it last started or reloaded.',
    weight: restarts ? 40 / spec.changed.length : 35,
    // One of two changes weighs too little to keep a server with a wrong value below the pass mark.
    ...(restarts && spec.changed.length > 1 && { maxPoints: 65 }),
    ...(restarts
      ? { with: { config: { resource: 'configmaps', namespace, name: spec.configMap } } }
      : { needs: ['configured*'] }),
    host: 'controlplane',
    run: {
      rollout: restarts ? replacePods : awaitPods,
      error: `${kubectl} logs -l app=${app} 2>&1 | grep -o -m 1 "\\[emerg\\].*" || true`,
      ...testPods(''),
      ...(changes.length > 1 && { restart: replacePods, ...testPods('Restarted') }),
    },
    conditions: [
      {
        that: `error.stdout == ""${change && spec.changed.length > 1 ? ` || ${hasDirective(change)}` : ''}`,
        expect: 'a configuration with which NGINX starts',
        found: 'error.stdout.trim()',
        why: 'NGINX exits if its configuration is invalid.',
      },
      ...conditions,
    ],
  };
}

/** A syntax error hides lines from the parser that are still in the file. NGINX reports it, so they are not called removed. */
function listOtherChanges(spec: ConfigFileSpec): string {
  const names = JSON.stringify(listChanges(spec).map(({ directive }) => directive));
  const textOf = (object: string): string => `${object}.?data[?"${fileName}"].orValue("")`;
  const listOthers = (object: string): string =>
    `nginxDirectives(${textOf(object)}).filter(d, !(d.split(" ")[0] in ${names}))`;
  const old = listOthers('original');
  const current = listOthers('object');

  // A directive without its semicolon continues on the next line, and an open quote to the end of the file.
  const isJoined = `nginxDirectives(${textOf('object')}).exists(c, c.endsWith(" " + d))`;
  const isCutShort = `!("end" in nginxDirectives(${textOf('object')} + "\\n;end;"))`;

  const removed = `${old}.filter(d, !(d in ${current}) && !${isJoined}).map(d, "removed: " + d)`;
  const added = `${current}.filter(d, !(d in ${old})).map(d, "added: " + d)`;
  return `(${isCutShort} ? [] : ${removed} + ${added})`;
}

export function listProtectiveChecks(spec: ConfigFileSpec): TaskCheck[] {
  const { app, namespace, configMap } = spec;
  const target = { resource: 'configmaps', namespace, name: configMap };
  return [
    {
      id: 'other-directives',
      kind: 'object',
      title: 'The rest of the configuration is unchanged',
      why: 'Clients rely on the existing behavior of the server, so an unrelated change can break them.',
      weight: 8,
      kept: true,
      ...target,
      with: { original: { ...target, when: 'start' } },
      conditions: [expectNone(listOtherChanges(spec), `no other changes to ${fileName}`)],
    },
    protectObjects(
      'The Deployment and the Services are unchanged',
      'The configuration belongs in the ConfigMap, and a restart is enough to load it.',
      8,
      { ...deploymentTarget(app, namespace), allowRecreate: true },
      { resource: 'services', namespace, allowRecreate: true },
    ),
  ];
}

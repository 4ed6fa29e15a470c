// The goal that adds probes to a Deployment.

import { asSetting, expectValue } from '../checks.ts';
import {
  appArguments,
  awaitNewPods,
  containerFields,
  containerNamed,
  deploymentTarget,
  describeApp,
  drawTaskApp,
  listUpdateChecks,
  otherSettingsConstraint,
  pausedScript,
  rolloutStep,
  scaledScript,
  showApp,
  type TaskApp,
} from '../deployment.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal } from '../family.ts';
import type { Fields } from '../manifests.ts';
import { combineRequirements, type Requirement, requireFields } from '../requirements.ts';
import { patchCommand, script, stepComment } from '../scripts.ts';
import { composeTask } from '../subtasks.ts';
import { code, paragraph } from '../text.ts';
import { expectCommand, listApplicationObjects } from './application.ts';

interface ProbeChoice {
  type: 'startup' | 'readiness' | 'liveness';
  handler: 'httpGet' | 'tcpSocket' | 'exec';
  period: number;
  threshold: number;
}

const pageFile = '/usr/share/nginx/html/index.html';

const probeEffects = {
  startup: 'A `startupProbe` delays the other probes, and allows `periodSeconds` times `failureThreshold` seconds.',
  readiness: 'A failing `readinessProbe` removes the Pod from its Services, but does not restart the container.',
  liveness: 'A `livenessProbe` restarts the container after `failureThreshold` consecutive failures.',
};

/** The page has an example of each handler only for a liveness probe. */
const probeSections = {
  startup: 'Protect slow starting containers with startup probes',
  readiness: 'Define readiness probes',
  exec: 'Define a liveness command',
  httpGet: 'Define a liveness HTTP request',
  tcpSocket: 'Define a TCP liveness probe',
};

function requireProbe({ app, namespace }: TaskApp, { type, handler, period, threshold }: ProbeChoice): Requirement {
  const probe = `${containerNamed(app)}.${type}Probe`;
  const endpoint = `${probe}.${handler}.?host.orValue("") + ":" + string(${probe}.${handler}.port)`;
  const handlers = {
    httpGet: [
      'requests `/index.html` over HTTP on port `80`',
      { path: '/index.html', port: 80 },
      expectValue(
        `${probe}.httpGet.scheme.lowerAscii() + "://" + ${endpoint} + ("/" + ${probe}.httpGet.path).replace("//", "/")`,
        'http://:80/index.html',
        'an HTTP request to port 80 of the Pod for /index.html',
      ),
    ],
    tcpSocket: [
      'opens a TCP connection to port `80`',
      { port: 80 },
      expectValue(endpoint, ':80', 'a TCP connection to port 80 of the Pod'),
    ],
    exec: [
      `runs ${code(`cat ${pageFile}`)}`,
      { command: ['cat', pageFile] },
      expectCommand(`${probe}.exec.command`, `cat ${pageFile}`),
    ],
  } as const;
  const [action, settings, handlerCondition] = handlers[handler];
  const outcome = {
    startup: `Allow the application ${period * threshold} seconds to start, without an initial delay.`,
    readiness: `Mark the Pod as not ready after ${threshold} consecutive failures.`,
    liveness: `Restart the container after ${threshold} consecutive failures.`,
  }[type];
  const withThreshold = (failureThreshold: number): Fields =>
    containerFields(app, { [`${type}Probe`]: { [handler]: settings, periodSeconds: period, failureThreshold } });
  return requireFields(deploymentTarget(app, namespace), {
    id: type,
    step: `Add a ${type} probe that ${action} every ${period} seconds. ${outcome}`,
    title: `The container has the required ${type} probe`,
    why: probeEffects[type],
    conditions: [
      handlerCondition,
      asSetting(
        'period',
        `The ${type} probe has the required period`,
        expectValue(`${probe}.periodSeconds`, period, `a period of ${period} seconds`),
      ),
      asSetting(
        'threshold',
        `The ${type} probe has the required failure threshold`,
        expectValue(`${probe}.failureThreshold`, threshold, `a failure threshold of ${threshold}`),
      ),
      {
        that: `${probe}.?initialDelaySeconds.orValue(0) <= ${type === 'startup' ? 0 : 60}`,
        expect: type === 'startup' ? 'no initial delay' : 'no initial delay that disables the probe for over a minute',
      },
    ],
    fields: withThreshold(threshold),
    mistake: { comment: `The failure threshold is the default one in the ${type} probe.`, fields: withThreshold(3) },
  });
}

export const probesGoal = defineGoal<TaskApp & { probes: ProbeChoice[] }>({
  id: 'probes',
  draw: (draw, level) => ({
    ...drawTaskApp(draw),
    probes: draw.sample(['startup', 'readiness', 'liveness'], level).map((type) => ({
      type,
      handler: draw.pick(['httpGet', 'httpGet', 'tcpSocket', 'exec']),
      period: draw.pick([4, 5, 6]),
      threshold: draw.pick(type === 'startup' ? [15, 20, 30] : [2, 4, 5]),
    })),
  }),
  outline: ({ probes }) => ({
    title: 'Add probes to a Deployment',
    skills: ['probes', 'manifests'],
    minutes: 2 + 2 * probes.length,
    shape: [...new Set(probes.flatMap(({ type, handler }) => [type, handler]))],
  }),
  build(spec) {
    const { namespace, probes } = spec;
    const task = combineRequirements(
      'probes#overview',
      probes.map((probe) => requireProbe(spec, probe)),
      (fields) => patchCommand(appArguments(spec), fields),
    );
    const page = 'tasks/configure-pod-container/configure-liveness-readiness-startup-probes';
    const docs = probes.map(({ type, handler }) =>
      kubernetesDocs(
        'Configure Liveness, Readiness and Startup Probes',
        page,
        'configure probes',
        probeSections[type === 'liveness' ? handler : type],
      ),
    );
    const note = paragraph(
      '`kubectl explain pod.spec.containers.livenessProbe` lists the fields of all probes.',
      ...probes.map(
        ({ type, period, threshold }) =>
          type === 'startup' &&
          `For the startup probe, \`failureThreshold\` is ${period * threshold} s / ${period} s = ${threshold}.`,
      ),
    );
    const run = script(
      stepComment(`Add the ${probes.length > 1 ? 'probes' : 'probe'} to the container`, note, ...docs),
      task.run,
    );
    return composeTask([{ ...task, run, steps: [...task.steps, rolloutStep] }], {
      profile: 'solo',
      namespace,
      docs,
      verify: script(
        stepComment(
          'Verify that the new Pod becomes ready',
          'Compare the action and the timing of each probe with the task.',
        ),
        awaitNewPods(spec),
        showApp(spec, '^ +(?:Liveness|Readiness|Startup):'),
        `kubectl get pods -n ${namespace}`,
      ),
      setup: listApplicationObjects(spec),
      lead: `Update the container of the ${describeApp(spec)}:`,
      constraints: [otherSettingsConstraint],
      hints: ['All probes have the same fields, which `kubectl explain pod.spec.containers.livenessProbe` lists.'],
      checks: listUpdateChecks(
        spec,
        probes.map(({ type }) => `spec.template.spec.containers.*.${type}Probe`),
      ),
      mistakes: [pausedScript(spec, task.run), scaledScript(spec, task.run)],
    });
  },
});

// Explains a scheduler or a controller that does not act although its container may be running.
import { leaderWatches } from '#cluster/apiClients/programs.ts';
import { findApiConnectionError, type RequiredRequest } from '#cluster/apiServerConnectivity.ts';
import { leaderOf, readCandidateOptions, usesLeaderElection } from '#cluster/election/candidates.ts';
import { isControlPlaneHost } from '#cluster/hostRoles.ts';
import { getProgramCommandLine } from '#cluster/profiles/programs.ts';
import { isControllerEnabled } from '#kubernetes/client/controllerNames.ts';
import { credentialFromKubeconfig, loadCurrentContext } from '#kubernetes/client/kubeconfig.ts';
import { deepEqual } from '#lib/json.ts';
import { findRunOfProgram, type HostState, readFile } from '#linux/host/index.ts';
import { withSteps } from '../objects.ts';
import { sentence } from '../steps.ts';
import type { Answer, Question, WhyContext } from '../types.ts';
import { explainApiClient, explainTokenKeys, findDeniedRequest, locateFlag, showFlag } from './apiClient.ts';
import { type HostContainer, showContainerLog } from './containers.ts';
import { listRefusals } from './refusals.ts';

export const listControlPlaneHosts = ({ cluster }: WhyContext): HostState[] =>
  cluster.state.hosts.filter(isControlPlaneHost);

/** Returns undefined unless the container runs kube-scheduler or kube-controller-manager and cannot use the API server. */
export function explainCandidate(
  { sync: { host }, container: { name }, run }: HostContainer,
  context: WhyContext,
): Answer | undefined {
  if (!usesLeaderElection(name) || !run) return undefined;
  const { state, server } = context.cluster;
  const path = readCandidateOptions(name, { host, arguments: run.argv }).kubeconfig;
  const current = loadCurrentContext(path, (file) => readFile(host, file));
  const access = (!run.exit && host.candidates?.[name]?.access) || current;
  if (!access || !path) return undefined;

  const lease: RequiredRequest = {
    verb: 'get',
    group: 'coordination.k8s.io',
    resource: 'leases',
    namespace: 'kube-system',
    name,
  };
  const requests = [...leaderWatches[name], lease];
  const credential = credentialFromKubeconfig(access);
  const error = findApiConnectionError(
    { host, access, credential, requests, isEstablished: leaderOf(name, [host]) !== undefined },
    { hosts: state.hosts, server },
  );
  if (!error) return undefined;

  const steps = [
    showContainerLog(
      host,
      name,
      sentence('controlPlane.disconnected', { name }),
      error.layer === 'authorization' ? 'forbidden' : error.cause,
    ),
  ];
  const { user } = host.candidates?.[name] ?? {};
  if (error.layer === 'authorization')
    return {
      steps,
      next:
        user &&
        findDeniedRequest({ name: user.name, groups: [...user.groups, 'system:authenticated'] }, requests, context),
    };

  const keyOf = (each: typeof access | undefined) => [each?.server, each?.authority, each?.certificate];
  if (!deepEqual(keyOf(access), keyOf(current)))
    return {
      steps,
      cause: {
        text: sentence('controlPlane.oldKubeconfig', { name, path }),
        where: [{ text: sentence('controlPlane.container', { name, host: host.name }) }],
      },
    };

  return withSteps(
    steps,
    explainApiClient({ program: name, host, access, source: { host: host.name, path }, error }, context),
  );
}

export function explainComponent({ name, controller }: Question<'component'>, context: WhyContext): Answer {
  const leader = leaderOf(name, context.cluster.state.hosts);
  const host = leader?.host ?? listControlPlaneHosts(context)[0];
  if (!host) return { steps: [] };

  const flags = getProgramCommandLine<'kube-controller-manager'>(leader);
  if (leader && controller && !isControllerEnabled(flags.list('controllers', '*'), controller))
    return {
      steps: [showFlag(host, name, 'controllers', flags.text('controllers'))],
      cause: {
        text: sentence('controlPlane.controllerDisabled', { controller }),
        where: [locateFlag(host, name, 'controllers')],
      },
    };

  if (leader && findRunOfProgram(host, name)?.api?.error)
    return withSteps(
      [showContainerLog(host, name, sentence('controlPlane.disconnected', { name }), 'Unauthorized')],
      explainTokenKeys(host),
    );

  const refusal = listRefusals(context).find(
    ({ component, message }) => component === name && controller && message.includes(`:${controller}`),
  );
  return { steps: [], next: refusal ?? { about: 'staticPod', host: host.name, name } };
}

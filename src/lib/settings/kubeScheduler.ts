// The settings of kube-scheduler.
import { anyValue, contentType, diagnosticFlags, type SettingsDeclaration } from './declaration.ts';
import { leaderElectedSettings } from './leaderElected.ts';

/** The plugins that filter or score nodes. The others, such as DefaultPreemption, cannot be disabled. */
const configurablePlugins =
  /^(\*|ImageLocality|InterPodAffinity|Node(Affinity|Name|Ports|Resources(BalancedAllocation|Fit)|Unschedulable|VolumeLimits)|PodTopologySpread|TaintToleration|Volume(Binding|Restrictions|Zone))$/;

export const kubeSchedulerSettings = {
  simulated: [
    ...leaderElectedSettings.simulated,
    '--config',
    'clientConnection.kubeconfig',
    'leaderElection.leaderElect',
    'leaderElection.resourceName',
    'leaderElection.resourceNamespace',
    'profiles.plugins.filter.disabled.name',
    'profiles.plugins.filter.enabled.name',
    'profiles.plugins.multiPoint.disabled.name',
    'profiles.plugins.multiPoint.enabled.name',
    'profiles.plugins.score.disabled.name',
    'profiles.plugins.score.enabled.name',
    'profiles.plugins.score.enabled.weight',
    'profiles.schedulerName',
  ],
  partial: leaderElectedSettings.partial,
  unobservable: [
    ...leaderElectedSettings.unobservable,
    'clientConnection.acceptContentTypes',
    'clientConnection.contentType',
    'parallelism',
    // Every node is scored in a cluster of fewer than 100 nodes.
    'percentageOfNodesToScore',
    'profiles.percentageOfNodesToScore',
  ],
  accepted: [...diagnosticFlags, 'enableContentionProfiling', 'enableProfiling'],
  supportedValues: {
    ...leaderElectedSettings.supportedValues,
    'clientConnection.acceptContentTypes': contentType,
    'clientConnection.burst': '100',
    'clientConnection.contentType': contentType,
    'clientConnection.qps': '50',
    enableContentionProfiling: 'true',
    enableProfiling: 'true',
    'leaderElection.leaseDuration': '15s',
    'leaderElection.renewDeadline': '10s',
    'leaderElection.resourceLock': 'leases',
    'leaderElection.retryPeriod': '2s',
    podInitialBackoffSeconds: '1',
    podMaxBackoffSeconds: '10',
    // A plugin's arguments are reported one by one.
    'profiles.pluginConfig.args.apiVersion': anyValue,
    'profiles.pluginConfig.args.kind': anyValue,
    'profiles.pluginConfig.name': anyValue,
    'profiles.plugins.filter.disabled.name': configurablePlugins,
    'profiles.plugins.filter.enabled.name': configurablePlugins,
    'profiles.plugins.multiPoint.disabled.name': configurablePlugins,
    'profiles.plugins.multiPoint.enabled.name': (value) =>
      configurablePlugins.test(value) || /^(Default(Binder|Preemption)|PrioritySort|SchedulingGates)$/.test(value),
    'profiles.plugins.score.disabled.name': configurablePlugins,
    'profiles.plugins.score.enabled.name': configurablePlugins,
  },
} as const satisfies SettingsDeclaration;

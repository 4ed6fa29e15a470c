// kubeadm config: prints defaults for, validates and migrates the configuration files of init, join and other commands.

import { type CobraAction, type CobraContext, CobraError } from '#clients/cobra/index.ts';
import { errorMessage } from '#lib/errors.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { parseConfigDocuments } from './documents.ts';
import { filesOf, getKubeadmRelease } from './host.ts';
import { initConfigFromDocuments, joinConfigFromDocuments } from './loadConfig.ts';
import { joinConfiguration, resetConfiguration, upgradeConfiguration } from './phases/commandConfigurations.ts';
import { kubeletConfiguration, kubeProxyConfiguration } from './phases/componentConfigs.ts';
import {
  clusterConfiguration,
  initConfiguration,
  serializeInitConfiguration,
  serializeKubeadmDocument,
} from './phases/configuration.ts';
import { formatAggregateErrors, validateResetConfiguration } from './phases/validation.ts';

/** A placeholder for the bootstrap token. */
const token = 'abcdef.0123456789abcdef';

/** The Kubernetes minor release of this kubeadm, with patch version 0. */
const defaultKubernetesVersion = (call: CommandCall): string => `${getKubeadmRelease(call).name}.0`;

const componentKinds: Readonly<Record<string, typeof kubeProxyConfiguration>> = {
  KubeProxyConfiguration: kubeProxyConfiguration,
  KubeletConfiguration: kubeletConfiguration,
};

const printInit: CobraAction = ({ call, flags }) => {
  const kinds = flags.list('component-configs');
  if (kinds.some((kind) => !getOwn(componentKinds, kind)))
    throw new CobraError(`--component-configs needs to contain some of [${Object.keys(componentKinds).join(' ')}]`);
  const cluster = clusterConfiguration({ kubernetesVersion: defaultKubernetesVersion(call) });
  const init = initConfiguration(
    {
      bootstrapTokens: [{ token }],
      localAPIEndpoint: { advertiseAddress: '1.2.3.4' },
      nodeRegistration: { name: 'node' },
    },
    cluster,
  );
  call.out.push(
    [
      serializeInitConfiguration(init),
      ...kinds.map((kind) => toYaml(getOwn(componentKinds, kind)?.(cluster, getKubeadmRelease(call)))),
    ].join('---\n'),
  );
};

const printJoin: CobraAction = ({ call }) => {
  const discovery = {
    bootstrapToken: { apiServerEndpoint: 'kube-apiserver:6443', token, unsafeSkipCAVerification: true },
  };
  call.out.push(
    serializeKubeadmDocument(
      'JoinConfiguration',
      joinConfiguration({ discovery, nodeRegistration: { name: machineOf(call).hostname } }),
    ),
  );
};

function readFileFromFlag({ call, flags }: CobraContext, flag: string): string {
  const path = flags.string(flag);
  if (!path) throw new CobraError(`the --${flag} flag is mandatory`);
  try {
    return filesOf(call).readFile(path);
  } catch (error) {
    throw new CobraError(errorMessage(error));
  }
}

/** Loads a configuration as kubeadm would and serializes it in canonical form. */
function* normalizeConfig(
  { call, flags }: CobraContext,
  text: string,
  allowsDeprecated: boolean,
): ShellProgram<string> {
  const allowsExperimental = flags.bool('allow-experimental-api');
  const documents = parseConfigDocuments(call, text, {
    isStrict: true,
    allowsDeprecated,
    allowsExperimental,
    source: '',
  });
  const { JoinConfiguration: join, ResetConfiguration: reset, UpgradeConfiguration: upgrade } = documents;
  const found: string[] = [];
  if (documents.InitConfiguration || documents.ClusterConfiguration)
    found.push(serializeInitConfiguration(yield* initConfigFromDocuments(call, documents)));
  if (join) found.push(serializeKubeadmDocument('JoinConfiguration', joinConfigFromDocuments(call, documents)));
  if (reset) {
    const config = resetConfiguration(reset);
    const errorMessage = formatAggregateErrors(validateResetConfiguration(config));
    if (errorMessage) throw new CobraError(errorMessage);
    found.push(serializeKubeadmDocument('ResetConfiguration', config));
  }

  if (upgrade) found.push(serializeKubeadmDocument('UpgradeConfiguration', upgradeConfiguration(upgrade)));
  return found.join('---\n');
}

const validate: CobraAction = function* (context) {
  const { call, flags } = context;
  yield* normalizeConfig(context, readFileFromFlag(context, 'config'), flags.bool('allow-deprecated-api'));
  call.out.push('ok\n');
};

const migrate: CobraAction = function* (context) {
  const { call, flags } = context;
  const text = yield* normalizeConfig(context, readFileFromFlag(context, 'old-config'), true);
  const path = flags.string('new-config');
  if (path) filesOf(call).writeFile(path, text, 0o644);
  else call.out.push(text);
};

const printDefaults =
  (kind: string, make: () => Json): CobraAction =>
  ({ call }) =>
    call.out.push(serializeKubeadmDocument(kind, make()));

export const actions: Readonly<Record<string, CobraAction>> = {
  'config migrate': migrate,
  'config print init-defaults': printInit,
  'config print join-defaults': printJoin,
  'config print reset-defaults': printDefaults('ResetConfiguration', resetConfiguration),
  'config print upgrade-defaults': printDefaults('UpgradeConfiguration', upgradeConfiguration),
  'config validate': validate,
};

// The local-path-provisioner image, which provisions volumes as directories on nodes.
import { readRequired, tryLoad } from '#kubernetes/componentconfig/errors.ts';
import { unmarshalJson } from '#kubernetes/componentconfig/json.ts';
import type { ContainerStartContext } from '../program.ts';
import { createFailingProgram } from '../serving.ts';
import { defineAddonProgram } from './declaredSettings.ts';
import type { Image } from './image.ts';
import { createServerProgram } from './server.ts';
import { formatIsoTime } from './timestamps.ts';

const structs = {
  ConfigData: {
    nodePathMap: '[]main.NodePathMapData',
    cmdTimeoutSeconds: 'int',
    sharedFileSystemPath: 'string',
    setupCommand: 'string',
    teardownCommand: 'string',
  },
  NodePathMapData: { node: 'string', paths: '[]string' },
};

const logLine = ({ at }: ContainerStartContext, level: string, message: string): string =>
  `time="${formatIsoTime(at + 100).slice(0, 19)}Z" level=${level} msg=${JSON.stringify(message)}`;

const provision = createServerProgram({
  stopsIn: 100,
  log: (start) => [{ text: logLine(start, 'info', 'Provisioner started: rancher.io/local-path'), stream: 'stderr' }],
});

const run = defineAddonProgram('local-path-provisioner', (start, flags) => {
  const path = flags.get('config');
  if (!path) return provision(start);
  const { error } = tryLoad(() => unmarshalJson(readRequired(start.file, path), 'main.ConfigData', structs));
  if (error !== undefined)
    return createFailingProgram(start, 1, [
      logLine(start, 'fatal', `Error starting daemon: fail to load config file ${path}: ${error}`),
    ]);
  return provision(start);
});

export const localPathProvisioner: Image = {
  repositories: { 'rancher/local-path-provisioner': { tags: /^(master-head|v0\.0\.\d+)$/, megabytes: 17.6 } },
  system: 'alpine',
  entrypoint: ['local-path-provisioner'],
  idle: [1, 11],
  programs: { 'local-path-provisioner': run },
};

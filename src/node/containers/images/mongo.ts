// The MongoDB image.
import { mongosh } from '../mongosh.ts';
import { missingFromDebianSlim } from './image.ts';
import { defineServerImage } from './server.ts';

const dataFiles = [
  'WiredTiger',
  'WiredTiger.lock',
  'WiredTiger.turtle',
  'WiredTiger.wt',
  'WiredTigerHS.wt',
  '_mdb_catalog.wt',
  'diagnostic.data/metrics.interim',
  'journal/WiredTigerLog.0000000001',
  'mongod.lock',
  'sizeStorer.wt',
  'storage.bson',
];

export const mongo = defineServerImage({
  repositories: { mongo: { tags: /^(latest|([3-9]|10)(\.\d+){0,2})(-[a-z0-9]+)?$/, megabytes: 281 } },
  system: 'debian',
  bash: true,
  missingTools: missingFromDebianSlim,
  program: 'mongod',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['mongod'],
  commands: { mongosh },
  // The legacy shell was removed in MongoDB 6.
  variant: (tag) => (/^[345]/.test(tag) ? { commands: { mongo: mongosh, mongosh } } : {}),
  ports: [27017],
  startsIn: 800,
  idle: [7, 118],
  becomes: 'mongodb',
  creates({ argv }) {
    const [, directory = '/data/db'] = /--dbpath[= ](\/\S*[^\s/])/.exec(argv.join(' ')) ?? [];
    return dataFiles.map((name) => `${directory}/${name}`);
  },
  // The port uses the native driver protocol; HTTP clients get this notice.
  answer: () => 'It looks like you are trying to access MongoDB over HTTP on the native driver port.\r\n',
});

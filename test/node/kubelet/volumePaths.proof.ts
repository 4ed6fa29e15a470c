// The paths of volumes and mounts mean what they mean on Linux.
import { expect, it } from 'vitest';
import { rootShell } from '../commands/rootShell.ts';

async function readThroughVolume(hostPath: object, mount: object): Promise<string> {
  const run = await rootShell('standard', 'controlplane');
  const command = ['cat', '/data/note'];
  const spec = {
    nodeName: 'controlplane',
    containers: [{ name: 'reader', image: 'busybox:1.37', command, volumeMounts: [{ name: 'disk', ...mount }] }],
    volumes: [{ name: 'disk', hostPath }],
  };

  await run('mkdir -p /srv/disk; echo hello > /srv/disk/note; ln -s disk /srv/link');
  await run(`kubectl run reader --image=busybox --restart=Never --overrides='${JSON.stringify({ spec })}'; sleep 20`);
  return (await run('kubectl logs reader')).trim();
}

it.each([
  [{ path: '/srv/disk/', type: 'Directory' }, { mountPath: '/data/' }],
  [{ path: '//srv/./disk//', type: 'DirectoryOrCreate' }, { mountPath: '//data/.' }],
  [{ path: '/srv/link/', type: 'Directory' }, { mountPath: 'data' }],
  [{ path: '/srv//disk/note', type: 'File' }, { mountPath: '/data//note' }],
  [{ path: '/' }, { mountPath: '/data', subPath: './srv//disk/' }],
])('mounts %j at %j', async (hostPath, mount) => {
  expect(await readThroughVolume(hostPath, mount)).toBe('hello');
});

it('does not mount a file whose path ends in a slash', async () => {
  expect(await readThroughVolume({ path: '/srv/disk/note/', type: 'File' }, { mountPath: '/data/note' })).toBe(
    'Error from server (BadRequest): container "reader" in pod "reader" is waiting to start: ContainerCreating',
  );
});

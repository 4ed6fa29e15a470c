// ctr images export and import: image archives for hosts without registry access. A simulated archive holds only image
// names and sizes, not layers.

import { packTar, TarError, unpackTar } from '#lib/formats/tar.ts';
import type { HostImage } from '#linux/host/index.ts';
import { readAll, type ShellProgram } from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import { addImage, imagesIn } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { connect, namespaceOf } from './connect.ts';
import { digestOf, findReference, formatImageProgress } from './images.ts';

const nameKey = 'io.containerd.image.name';

interface Manifest {
  mediaType?: string;
  digest?: string;
  size?: number;
  annotations?: Record<string, string>;
}

function buildImageArchive(images: readonly { name: string; image: HostImage }[], at: number): string {
  const manifests: Manifest[] = images.map(({ name, image }) => ({
    mediaType: 'application/vnd.oci.image.manifest.v1+json',
    digest: digestOf(image),
    size: image.bytes,
    annotations: { [nameKey]: name, 'org.opencontainers.image.ref.name': name.replace(/^.*:/, '') },
  }));
  const files = {
    'index.json': { schemaVersion: 2, mediaType: 'application/vnd.oci.image.index.v1+json', manifests },
    'manifest.json': images.map(({ name, image }) => ({
      Config: `blobs/sha256/${digestOf(image).slice(7)}`,
      RepoTags: [name],
      Layers: [],
    })),
    'oci-layout': { imageLayoutVersion: '1.0.0' },
  };
  return packTar(
    Object.entries(files).map(([name, content]) => ({
      name,
      directory: false,
      text: JSON.stringify(content),
      mode: 0o644,
      at,
    })),
  );
}

export const exportImages: UrfaveAction = (context) => {
  const { call, args } = context;
  const [path, ...names] = args;
  if (!path || names.length === 0)
    throw new UrfaveCommandError('please provide both an output filename and an image reference to export');
  connect(context);
  const archive = buildImageArchive(
    names.map((name) => findReference(context, name)),
    machineOf(call).now(),
  );
  if (path === '-') call.out.push(archive);
  else machineOf(call).files.write(call.shell.resolve(path), archive);
};

function parseArchiveManifests(bytes: string): Manifest[] {
  try {
    const index = unpackTar(bytes).find(({ name }) => name === 'index.json');
    if (index) return JSON.parse(index.text).manifests ?? [];
  } catch (error) {
    if (!(error instanceof TarError || error instanceof SyntaxError)) throw error;
  }
  throw new UrfaveCommandError('unrecognized image format');
}

function* readArchive({ call, args }: UrfaveContext): ShellProgram<string> {
  const [path = ''] = args;
  if (path === '-') return yield* readAll(call.input);
  return mapFileError(
    () => call.shell.readFile(path),
    (error) =>
      new UrfaveCommandError(
        `open ${path}: ${error.code === 'EACCES' ? 'permission denied' : 'no such file or directory'}`,
      ),
  );
}

export const importImages: UrfaveAction = function* (context) {
  const { call } = context;
  connect(context);
  for (const { digest = '', size = 0, annotations = {} } of parseArchiveManifests(yield* readArchive(context))) {
    const name = annotations[nameKey] ?? '';
    const image: HostImage = { names: [`${name.replace(/:[^:/]+$/, '')}@${digest}`, name], bytes: size };
    const { host } = machineOf(call);
    if (!imagesIn(host, namespaceOf(context)).some(({ names }) => names.includes(name)))
      addImage(host, namespaceOf(context), image);
    const took = 200 + size / 100_000;
    yield { for: 'instant', at: machineOf(call).now() + took };
    call.out.push(formatImageProgress(image, name, 'Importing', took));
  }
};

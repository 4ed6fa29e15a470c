// crictl images, inspecti, pull, rmi and imagefsinfo.
import { decodeBase64 } from '#lib/formats/base64.ts';
import { readLine, type ShellProgram } from '#linux/shell/index.ts';
import type { AuthConfig, CriImage, FilesystemUsage, ImageService } from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { humanSize } from '../goUnits.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { getImageService, getRuntimeService } from './connect.ts';
import { resolveTargetIds } from './containers.ts';
import { callRuntime, forEachCollectingErrors, withErrorContext } from './errors.ts';
import { formatCrictlTable, matchesRegexp, printMessage, printStatuses, truncateId } from './print.ts';

const repositoryOf = ({ repoDigests: [digest] }: CriImage): string => digest?.split('@')[0] ?? '<none>';

/** Returns a [repository, tag] pair for each tag. An image pulled by digest has the tag `<none>`. */
function tagsOf(image: CriImage): string[][] {
  if (image.repoTags.length === 0) return [[repositoryOf(image), '<none>']];
  return image.repoTags.map((name) => [name.slice(0, name.lastIndexOf(':')), name.slice(name.lastIndexOf(':') + 1)]);
}

/** Returns the images that precede the named one. */
const takeUntilImage = (images: readonly CriImage[], name: string): CriImage[] => {
  const at = images.findIndex(
    (image) =>
      image.repoTags.includes(name) ||
      image.repoDigests.some((digest) => digest.startsWith(name)) ||
      image.id.startsWith(name),
  );
  return images.slice(0, at < 0 ? images.length : at);
};

function applyImageFilter(images: readonly CriImage[], filter: string): CriImage[] {
  const [, kind, value = ''] = /^(before|dangling|reference|since)=([\s\S]*)$/.exec(filter) ?? [];
  if (kind === 'before') return takeUntilImage(images.toReversed(), value).toReversed();
  if (kind === 'since') return takeUntilImage(images, value);
  if (kind === 'dangling') return images.filter(({ repoTags }) => (repoTags.length === 0) === (value === 'true'));
  if (kind === 'reference') return images.filter((image) => matchesRegexp(value, repositoryOf(image)));
  throw new UrfaveCommandError(`filter images: unknown filter flag: ${filter}`);
}

/** Lists the images, sorted and filtered by --filter. A name argument has no effect, because the runtime ignores it. */
function listFilteredImages({ flags }: UrfaveContext, images: ImageService): CriImage[] {
  const key = ({ repoTags, repoDigests, id }: CriImage): string => repoTags[0] ?? repoDigests[0] ?? id;
  const all = images.listImages().sort((a, b) => (key(a) < key(b) ? -1 : 1));
  return flags.list('filter').reduce(applyImageFilter, all);
}

function rowsOf({ flags }: UrfaveContext, image: CriImage): string[][] {
  const cut = flags.bool('no-trunc') ? (text: string): string => text : truncateId;
  const digest = image.repoDigests[0]?.split('@')[1] ?? '<none>';
  const size = humanSize(Number(image.size), 3);
  return tagsOf(image).map((names) => [
    ...names,
    ...(flags.bool('digests') ? [cut(digest)] : []),
    cut(image.id),
    size,
    ...(flags.bool('pinned') ? [String(image.pinned)] : []),
  ]);
}

const verboseLines = ({ id, repoTags, repoDigests, size, pinned }: CriImage): string =>
  `${[`ID: ${id}`, ...repoTags.map((tag) => `RepoTags: ${tag}`), ...repoDigests.map((digest) => `RepoDigests: ${digest}`), `Size: ${size}`, ...(pinned ? ['Pinned: true'] : [])].join('\n')}\n\n`;

export const images: UrfaveAction = (context) => {
  const { call, flags, args } = context;
  if (args.length > 1) return context.showHelp();
  const service = getImageService(context);
  const found = withErrorContext('listing images', () => listFilteredImages(context, service));
  if (printMessage(context, flags.string('output'), { images: found })) return;
  const heads = [
    'IMAGE',
    'TAG',
    ...(flags.bool('digests') ? ['DIGEST'] : []),
    'IMAGE ID',
    'SIZE',
    ...(flags.bool('pinned') ? ['PINNED'] : []),
  ];
  if (flags.bool('verbose')) call.out.push(found.map(verboseLines).join(''));
  else if (flags.bool('quiet')) call.out.push(found.map(({ id }) => `${id}\n`).join(''));
  else call.out.push(formatCrictlTable([heads, ...found.flatMap((image) => rowsOf(context, image))]));
};

export const inspecti: UrfaveAction = (context) => {
  const { call, flags } = context;
  const service = getImageService(context);
  const shown = resolveTargetIds(context, () =>
    withErrorContext('listing images', () => listFilteredImages(context, service)),
  ).map((id) => {
    const { image, info } = service.imageStatus(id);
    if (!image) throw new UrfaveCommandError(`no such image ${JSON.stringify(id)} present`);
    return { status: image, info };
  });
  if (flags.string('output') !== 'table') return shown.length > 0 ? printStatuses(context, shown) : undefined;
  const lines = ({ id, repoTags, repoDigests, size }: CriImage): string[] => [
    `ID: ${id}`,
    ...repoTags.map((tag) => `Tag: ${tag}`),
    ...repoDigests.map((digest) => `Digest: ${digest}`),
    `Size: ${humanSize(Number(size), 3)}`,
  ];
  call.out.push(`${shown.flatMap(({ status }) => lines(status)).join('\n')}\n`);
};

/** Reads registry credentials from the flags, and prompts for the password with --username. */
export function* readRegistryCredentials({ call, flags }: UrfaveContext): ShellProgram<AuthConfig | undefined> {
  const creds = flags.string('creds');
  const auth = flags.string('auth');
  const username = flags.string('username');
  if (username) {
    call.out.push('Enter Password:');
    const password = call.input.terminal
      ? ((yield { for: 'line', silent: true }) as string | undefined)
      : (yield* readLine(call.input))?.line;
    call.out.push('\n');
    return { username, password: password ?? '' };
  }

  if (creds && auth) throw new UrfaveCommandError('both `--creds` and `--auth` are specified');
  const pair = creds || (auth && decodeBase64(auth));
  if (!pair) return undefined;

  const [user = '', ...password] = pair.split(':');
  if (user === '') throw new UrfaveCommandError("username can't be empty");

  return { username: user, password: password.join(':') };
}

export function* pullImage(
  { call }: UrfaveContext,
  service: ImageService,
  name: string,
  auth: AuthConfig | undefined,
): ShellProgram<string> {
  const pull = service.pullImage(name, auth);
  yield { for: 'instant', at: machineOf(call).now() + pull.durationMs };
  callRuntime(call, 'PullImage from image service failed', { image: name }, () => pull.done());
  return pull.imageRef;
}

export const pull: UrfaveAction = function* (context) {
  const { call, args } = context;
  const [name] = args;
  if (!name) throw new UrfaveCommandError('image name cannot be empty');
  if (args.length > 1) return context.showHelp();

  const service = getImageService(context);
  const auth = yield* readRegistryCredentials(context);
  const reference = yield* pullWithErrorContext(context, service, name, auth);
  call.out.push(`Image is up to date for ${reference}\n`);
};

function* pullWithErrorContext(
  context: UrfaveContext,
  service: ImageService,
  name: string,
  auth: AuthConfig | undefined,
): ShellProgram<string> {
  try {
    return yield* pullImage(context, service, name, auth);
  } catch (error) {
    return withErrorContext('pulling image', () => {
      throw error;
    });
  }
}

/** Returns the IDs of the images to prune: those that are neither pinned nor used by a container. */
function findUnusedImages(context: UrfaveContext, service: ImageService): string[] {
  const used = getRuntimeService(context)
    .listContainers()
    .map(({ image }) => service.imageStatus(image.image).image?.id);
  return service.listImages().flatMap(({ id, pinned }) => (pinned || used.includes(id) ? [] : [id]));
}

export const rmi: UrfaveAction = (context) => {
  const { call, flags, args } = context;
  const service = getImageService(context);
  const isBulk = flags.bool('all') || flags.bool('prune');
  const more = flags.bool('prune')
    ? findUnusedImages(context, service)
    : flags.bool('all')
      ? service.listImages().map(({ id }) => id)
      : [];
  const ids = [...new Set([...args, ...more])];
  if (ids.length === 0) return isBulk ? writeLogrusLine(call, 'info', 'No images to remove') : context.showHelp();
  forEachCollectingErrors(ids, (id) => {
    const { image } = service.imageStatus(id);
    if (!image) throw new UrfaveCommandError(`no such image ${id}`);
    service.removeImage(id);
    call.out.push(
      (image.repoTags.length > 0 ? image.repoTags : image.repoDigests).map((name) => `Deleted: ${name}\n`).join(''),
    );
  });
};

function usageLines(title: string, all: readonly FilesystemUsage[]): string {
  const lines = all.flatMap(({ timestamp, usedBytes, inodesUsed, fsId }, i) => [
    `TimeStamp[${i}]: ${timestamp}`,
    `Disk[${i}]: ${humanSize(Number(usedBytes.value))}`,
    `Inodes[${i}]: ${inodesUsed.value}`,
    `Mountpoint[${i}]: ${fsId.mountpoint}`,
  ]);
  return `${[`${title} Filesystem `, ...lines].join('\n')}\n`;
}

export const imagefsinfo: UrfaveAction = (context) => {
  const info = getImageService(context).imageFsInfo();
  if (context.flags.string('output') !== 'table') return printStatuses(context, [{ status: info }]);
  context.call.out.push(
    usageLines('Container', info.containerFilesystems) + usageLines('Image', info.imageFilesystems),
  );
};

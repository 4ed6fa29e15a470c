// Minimal base images of Linux distributions.
import { type Image, missingFromDebianSlim, procps } from './image.ts';

const debianLikeImage = (repositories: Image['repositories'], rest: Partial<Image> = {}): Image => ({
  repositories,
  system: 'debian',
  command: ['bash'],
  bash: true,
  missingTools: missingFromDebianSlim.filter((tool) => !procps.includes(tool)),
  ...rest,
});

export const debian = debianLikeImage({
  debian: {
    tags: /^(latest|(old)?stable|testing|unstable|sid|9|1[0-5](\.\d+)?)(-slim)?$/,
    distributions: ['debian'],
    megabytes: 48,
  },
  'registry.k8s.io/build-image/debian-base': {
    tags: /^(trixie|bookworm|bullseye|buster)-v1\.\d+\.\d+$/,
    megabytes: 29,
  },
});
export const ubuntu = debianLikeImage({
  ubuntu: {
    tags: /^(latest|devel|rolling|trusty|xenial|bionic|focal|jammy|noble|oracular|plucky|questing|resolute|1[2468]\.04|2\d\.\d\d)$/,
    megabytes: 29,
  },
});
const withoutApt = {
  missingTools: [...missingFromDebianSlim.filter((tool) => !procps.includes(tool)), 'apt', 'apt-get'],
};
const fedoraOverrides = { ...withoutApt, has: ['curl'] };
export const centos = debianLikeImage(
  { centos: { tags: /^(latest|[678]|centos[678]|7(\.\d)+\.\d+)$/, megabytes: 76 } },
  fedoraOverrides,
);
export const fedora = debianLikeImage(
  { fedora: { tags: /^(latest|rawhide|[2-5]\d)$/, megabytes: 61 } },
  fedoraOverrides,
);
export const amazonLinux = debianLikeImage(
  { amazonlinux: { tags: /^(latest|[12]|202[3-9](\.\d+\.\d+\.\d+)?)$/, megabytes: 53 } },
  fedoraOverrides,
);
export const suse = debianLikeImage(
  {
    'opensuse/leap': { tags: /^(latest|1[5-7](\.\d)?)$/, megabytes: 45 },
    'opensuse/tumbleweed': { tags: /^latest$/, megabytes: 45 },
    'mstormo/suse': { tags: /^latest$/, megabytes: 100 },
  },
  withoutApt,
);
export const rocky = debianLikeImage(
  {
    rockylinux: { tags: /^(8|9|1[01])(\.\d+)?(-minimal)?$/, megabytes: 65 },
    almalinux: { tags: /^(latest|8|9|1[01])(\.\d+)?(-minimal)?$/, megabytes: 68 },
  },
  fedoraOverrides,
);
export const arch = debianLikeImage(
  { archlinux: { tags: /^(latest|base|base-devel)$/, megabytes: 155 } },
  fedoraOverrides,
);
export const minideb = debianLikeImage({
  'bitnami/minideb': { tags: /^latest$/, distributions: ['debian'], megabytes: 35 },
});

// Decides whether a repository has a tag.
import type { Distribution, ImageRepository } from './image.ts';

/** How a tag names a release of each distribution, including the announced ones. */
const distributionNames: Readonly<Record<Distribution, RegExp>> = {
  alpine: /^alpine(3\.\d\d?)?$/,
  debian: /^(stretch|buster|bullseye|bookworm|trixie|forky|duke)$/,
  ubuntu: /^(bionic|focal|jammy|noble|resolute)$/,
  oracle: /^oracle(linux\d\d?)?$/,
};

/** `1.27-alpine3.21-slim` exists if `1.27-slim` does, and `bookworm` stands for `latest-bookworm`. */
export function hasTag({ tags, distributions = [] }: ImageRepository, tag: string): boolean {
  if (tags.test(tag)) return true;

  const parts = tag.split('-');
  const index = parts.findIndex((part) => distributions.some((name) => distributionNames[name].test(part)));
  if (index < 0) return false;

  const rest = parts.toSpliced(index, 1);
  return (
    tags.test(rest.length > 0 ? rest.join('-') : 'latest') || (index === 0 && tags.test(['latest', ...rest].join('-')))
  );
}

// Represents a host's installed commands as files in /usr/bin and /usr/sbin.
import { executableFile, type HostFile } from '../host/index.ts';

/** Administrative commands are in /usr/sbin. */
const sbinCommands = new Set(
  'arp blkid chroot depmod fdisk fsck getcap groupadd groupdel halt ifconfig insmod ip iptables iptables-save ipvsadm ldconfig lsmod mkfs mkswap modinfo modprobe nft poweroff reboot rmmod route runlevel service shutdown swapoff swapon sysctl tc update-ca-certificates useradd userdel usermod visudo'.split(
    ' ',
  ),
);
/** File sizes in bytes, for commands whose size a user might notice. */
const sizes: Readonly<Record<string, number>> = {
  bash: 1_265_648,
  curl: 277_848,
  helm: 62_218_424,
  jq: 30_952,
  kubectl: 60_080_312,
  openssl: 1_005_368,
  ssh: 1_208_760,
  sudo: 281_624,
  systemctl: 321_816,
  vim: 3_921_816,
  yq: 12_038_296,
};
const sizeOf = (name: string): number =>
  sizes[name] ?? 26_000 + ([...name].reduce((sum, letter) => sum * 31 + letter.charCodeAt(0), 7) % 30_000) * 4;

const isName = /^[\w.+[-]+$/;

export const binDirectories = ['/usr/bin', '/usr/sbin'] as const;
/** The legacy directories, which are symlinks into /usr. */
export const binSymlinks: Readonly<Record<string, string>> = { '/bin': 'usr/bin', '/sbin': 'usr/sbin' };

const directoryOf = (name: string): string => (sbinCommands.has(name) ? '/usr/sbin' : '/usr/bin');

/** The executable of the installed command at that path, or undefined if there is none. */
export function programFile(path: string, isInstalled: (name: string) => boolean): HostFile | undefined {
  const cut = path.lastIndexOf('/');
  const name = path.slice(cut + 1);
  return directoryOf(name) === path.slice(0, cut) && isName.test(name) && isInstalled(name)
    ? executableFile(name, sizeOf(name))
    : undefined;
}

export const listProgramsIn = (directory: string, programs: readonly string[]): string[] =>
  programs.filter((name) => isName.test(name) && directoryOf(name) === directory);

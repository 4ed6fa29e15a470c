// The registry of commands that hosts and containers have in common.

import { builtins } from '../builtins/index.ts';
import type { ShellCommand } from '../machine.ts';
import { awk } from './awk/index.ts';
import { bc } from './bc.ts';
import { cat } from './cat.ts';
import { chmod } from './chmod.ts';
import { chown } from './chown.ts';
import { column } from './column.ts';
import { cut, rev, tr } from './columns.ts';
import { bash, env, nice, nohup, printenv, sleep, timeout } from './commandWrappers.ts';
import { cp, mv, rm } from './copying.ts';
import { dd } from './dd.ts';
import { cmp, diff } from './diff.ts';
import {
  base32Tool,
  base64Tool,
  cksum,
  md5sum,
  sha1sum,
  sha224sum,
  sha256sum,
  sha384sum,
  sha512sum,
} from './digests.ts';
import { du } from './du.ts';
import { hexdump, od, strings, xxd } from './dumps.ts';
import { envsubst } from './envsubst.ts';
import { expr } from './expr.ts';
import { fallocate } from './fallocate.ts';
import { file } from './file.ts';
import { find } from './find/index.ts';
import { grep } from './grep/index.ts';
import { gzip, zgrep } from './gzip.ts';
import { head } from './head.ts';
import { arch, install, numfmt, sync } from './installing.ts';
import { join } from './join.ts';
import { jq } from './jq/index.ts';
import { seq, uniq, yes } from './lines.ts';
import { ln } from './ln.ts';
import { ls } from './ls.ts';
import { mkdir } from './mkdir.ts';
import { mktemp } from './mktemp.ts';
import { dig, host } from './names/dig.ts';
import { getent } from './names/getent.ts';
import { nslookup } from './names/nslookup.ts';
import { ifconfig } from './network/ifconfig.ts';
import { ip } from './network/ip.ts';
import { nc } from './network/nc.ts';
import { ping } from './network/ping.ts';
import { arp, route } from './network/route.ts';
import { telnet } from './network/telnet.ts';
import { traceroute } from './network/traceroute.ts';
import { basename, dirname, readlink, realpath } from './paths.ts';
import { killall, pidof } from './processes/byName.ts';
import { pgrep, pkill } from './processes/pgrep.ts';
import { ps } from './processes/ps.ts';
import { top, vmstat } from './processes/top.ts';
import { rmdir } from './rmdir.ts';
import { sed } from './sed/index.ts';
import { fuser, lsof } from './sockets/lsof.ts';
import { netstat } from './sockets/netstat.ts';
import { ss } from './sockets/ss.ts';
import { sort } from './sort.ts';
import { stat } from './stat.ts';
import { df } from './system/df.ts';
import { free } from './system/free.ts';
import { lsblk } from './system/lsblk.ts';
import { lscpu } from './system/lscpu.ts';
import { findmnt, mount, umount } from './system/mount.ts';
import { nproc, uptime } from './system/uptime.ts';
import { clear, date, groups, hostname, id, tty, uname, whereis, which, whoami } from './systemInfo.ts';
import { tac } from './tac.ts';
import { tail } from './tail.ts';
import { tar } from './tar.ts';
import { tcpdump } from './tcpdump/index.ts';
import { tee } from './tee.ts';
import { comm, expand, fold, nl, paste, shuf, split, unexpand } from './textLayout.ts';
import { touch } from './touch.ts';
import { tree } from './tree.ts';
import { truncate } from './truncate.ts';
import { unlink } from './unlink.ts';
import { watch } from './watch.ts';
import { wc } from './wc.ts';
import { curl } from './web/curl/index.ts';
import { wget } from './web/wget.ts';
import { xargs } from './xargs.ts';
import { yq } from './yq/index.ts';

/** Shell builtins that also exist as programs, as in `sudo echo` and `xargs printf`. */
const builtinPrograms = Object.fromEntries(
  ['[', 'echo', 'false', 'kill', 'printf', 'pwd', 'test', 'true'].map((name) => [name, builtins[name] as ShellCommand]),
);

const toolsByName = {
  ...builtinPrograms,
  arch,
  arp,
  awk,
  base32: base32Tool,
  base64: base64Tool,
  basename,
  bash,
  bc,
  cat,
  chgrp: chown,
  chmod,
  chown,
  cksum,
  clear,
  cmp,
  column,
  comm,
  cp,
  curl,
  cut,
  date,
  dd,
  df,
  diff,
  dig,
  dirname,
  du,
  egrep: grep,
  env,
  envsubst,
  expand,
  expr,
  fgrep: grep,
  file,
  find,
  findmnt,
  fold,
  free,
  fuser,
  gawk: awk,
  getent,
  grep,
  groups,
  gunzip: gzip,
  gzip,
  hd: hexdump,
  head,
  hexdump,
  host,
  hostname,
  id,
  ifconfig,
  install,
  ip,
  join,
  jq,
  killall,
  ln,
  ls,
  lsblk,
  lscpu,
  lsof,
  mawk: awk,
  md5sum,
  mkdir,
  mktemp,
  mount,
  mv,
  nc,
  netcat: nc,
  netstat,
  nice,
  nl,
  nohup,
  nproc,
  nslookup,
  numfmt,
  od,
  paste,
  pgrep,
  pidof,
  ping,
  pkill,
  printenv,
  ps,
  readlink,
  realpath,
  rev,
  rm,
  rmdir,
  route,
  sed,
  seq,
  sh: bash,
  sha1sum,
  sha224sum,
  sha256sum,
  sha384sum,
  sha512sum,
  shuf,
  sleep,
  sort,
  split,
  ss,
  stat,
  strings,
  sync,
  tac,
  tail,
  tar,
  tcpdump,
  tee,
  telnet,
  timeout,
  top,
  touch,
  tr,
  traceroute,
  tree,
  fallocate,
  truncate,
  tty,
  umount,
  uname,
  unexpand,
  uniq,
  unlink,
  uptime,
  vmstat,
  watch,
  wc,
  wget,
  whereis,
  which,
  whoami,
  xargs,
  xxd,
  yes,
  yq,
  zcat: gzip,
  zegrep: zgrep,
  zfgrep: zgrep,
  zgrep,
} satisfies Record<string, ShellCommand>;

export const tools: Readonly<Record<string, ShellCommand> & typeof toolsByName> = toolsByName;
